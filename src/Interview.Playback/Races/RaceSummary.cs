using System.Numerics;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Search;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Playback.Races;

/// <summary>Words the result of one order. The outcome judges the design: all orders, not just this one.</summary>
public sealed class RaceSummary(Race race, RaceRun run)
{
    public RaceOutcome RunOutcome { get; } = race.GetOutcome(run.Last);

    /// <summary>A few words beside the final values.</summary>
    public string Ending => RunOutcome switch
    {
        RaceOutcome.Fails => IsDeadlocked ? "deadlock" : DescribeExpectation(),
        RaceOutcome.NeedsRetry => "needs a retry",
        RaceOutcome.HasDrawback => "with a drawback",
        _ when Program.Promise.IsEmpty => "no deadlock",
        _ when HasCaveat => "finishes",
        _ => NamesPromise ? "promise kept" : "correct",
    };

    /// <summary>The values that a write made wrong. If a client was rejected, a write may be missing instead.</summary>
    public IEnumerable<string> WrongNames => Race.ListRejected(run.Last).Any()
        ? []
        : Program.Promise.Where(condition => !condition.Holds(GetValue)).SelectMany(condition => condition.Names);

    /// <summary>A clean abort counts as working, because that's how the design keeps its promise.</summary>
    private DesignOutcome DesignOutcome => race.Outcome switch
    {
        RaceOutcome.Fails when RunOutcome != RaceOutcome.Fails => DesignOutcome.Lucky,
        RaceOutcome.NeedsRetry when !HasCaveat && !Program.Promise.IsEmpty => DesignOutcome.Holds,
        _ => ToOutcome(race.Outcome),
    };

    private ConcurrentProgram Program => race.Program;

    private bool HasCaveat => race.Coverage.Caveat is not null;

    /// <summary>A typed promise may be weaker than its author thinks, so the result claims only that promise.</summary>
    private bool NamesPromise => Program.IsTyped && !Program.Promise.IsEmpty && Program.Labels.Success.Length == 0;

    private string Promise => $"the promise {ProgramText.Format(Program.Promise)}";

    private string Noun => Program.Labels.Noun;

    private bool IsDeadlocked => !race.System.AllEnded(run.Last);

    private Condition BrokenCondition => Program.Promise.First(condition => !condition.Holds(GetValue));

    internal DesignOutcome ToOutcome(RaceOutcome outcome) => outcome switch
    {
        RaceOutcome.Fails => DesignOutcome.Breaks,
        RaceOutcome.Works when !HasCaveat => DesignOutcome.Holds,
        _ => DesignOutcome.Unavailable,
    };

    /// <summary>What a number of orders do, such as "fail" or "needs a retry".</summary>
    internal string GetVerb(RaceOutcome outcome, BigInteger count) => outcome switch
    {
        RaceOutcome.Fails => count.IsOne ? "fails" : "fail",
        RaceOutcome.NeedsRetry => count.IsOne ? "needs a retry" : "need a retry",
        RaceOutcome.HasDrawback => count.IsOne ? "has a drawback" : "have a drawback",
        _ when HasCaveat => count.IsOne ? "finishes" : "finish",
        _ => count.IsOne ? "works" : "work",
    };

    internal ScenarioResult Summarize()
    {
        if (race.Coverage.Caveat is { } caveat && !Program.Promise.IsEmpty)
        {
            var doubt = race.Coverage.LostUpdate is null ? "that doesn't show it's safe" : "an update can be lost";
            return new ScenarioResult(DesignOutcome, $"No {Noun} breaks {Promise}, but {doubt}.", caveat);
        }

        if (race.Total.IsOne)
        {
            var reason = race.Coverage.Caveat ?? $"This is the only possible {Noun}.";
            return MentionUnexpiredKeys(new ScenarioResult(DesignOutcome, DescribeRun(), reason));
        }

        var total = SearchText.FormatNumber(race.Total);
        var all = race.Total == 2 ? $"Both {Noun}s" : $"All {total} {Noun}s";
        var count = race.Count(race.Outcome);
        var countText = SearchText.FormatNumber(count);
        var verb = GetVerb(race.Outcome, count);
        var claim = NamesPromise ? $"keep {Promise}" : "are safe";
        var (sentence, detail) = race.Outcome switch
        {
            RaceOutcome.Works when Program.Promise.IsEmpty =>
                ($"{all} finish.", race.Coverage.Caveat ?? "No client gets an error or waits forever."),
            RaceOutcome.NeedsRetry when Program.Promise.IsEmpty => (
                $"In {countText} of {total} {Noun}s, a client gets an error.",
                RunOutcome == RaceOutcome.Works ? "In this one, none does." : DescribeRun()),
            RaceOutcome.Works when NamesPromise => ($"{all} {claim}.", ""),
            RaceOutcome.Works => ($"{all} work.", Fill(Program.Labels.Success)),
            RaceOutcome.Fails when RunOutcome == RaceOutcome.Works =>
                ($"This {Noun} happened to work.", $"{countText} of {total} possible {Noun}s still {verb}."),
            RaceOutcome.Fails => (DescribeRun(), $"{countText} of {total} possible {Noun}s {verb}."),
            _ => (
                $"{all} {claim}, but {(count == race.Total ? "they" : countText)} {verb}.",
                RunOutcome == RaceOutcome.Works ? "This one doesn't." : DescribeRun()),
        };
        return MentionUnexpiredKeys(new ScenarioResult(DesignOutcome, sentence, detail));
    }

    private ScenarioResult MentionUnexpiredKeys(ScenarioResult result)
    {
        if (race.Coverage.UnexpiredKeys.Count == 0 || result.Outcome != DesignOutcome.Holds)
        {
            return result;
        }

        var keys = Prose.FormatList([.. race.Coverage.UnexpiredKeys], "doesn't", "don't");
        return result with
        {
            Sentence = $"{result.Sentence.TrimEnd('.')}, as long as {keys} expire.",
            Formula = "We didn't try that. To pause a client past the TTL, add a line such as \"sleep 60\".",
        };
    }

    private string DescribeRun() => RunOutcome switch
    {
        RaceOutcome.Fails when IsDeadlocked => $"Deadlock: {FormatNames(run.Last.Queue, "waits", "wait")} forever.",
        RaceOutcome.Fails => Fill(race.FindMessage(Program.Labels.Failures, run.Last) ?? DescribeViolation()),
        RaceOutcome.NeedsRetry => $"Here, {FormatNames(Race.ListRejected(run.Last), "has", "have")} to start over.",
        RaceOutcome.HasDrawback => Fill(race.FindMessage(Program.Labels.Warnings, run.Last)!),
        _ when HasCaveat => "It finishes.",
        _ when NamesPromise => $"It keeps {Promise}.",
        _ => Program.Labels.Success.Length > 0 ? Fill(Program.Labels.Success) : "It works.",
    };

    private string DescribeViolation()
    {
        var rejected = Race.ListRejected(run.Last).ToList();
        var name = ProgramText.Format(BrokenCondition.Left);
        var value = IsMissingKey(name) ? "nil" : Format(BrokenCondition.Left);
        var violation = $"In the end, {name} is {value}, but it {FormatRequirement()}.";
        if (rejected.Count == 0)
        {
            return violation;
        }

        return $"{FormatNames(rejected, "is", "are")} rejected, with no retry. {violation}";
    }

    private bool IsMissingKey(string name)
    {
        var index = Program.Variable(name);
        return index >= 0
            && Program.Variables[index].Storage == Storage.Key
            && run.Last.Ttls[index] == RedisKeys.Missing;
    }

    private string DescribeExpectation()
    {
        if (BrokenCondition.Left.Names.Any(Program.Labels.HiddenCounters.Contains))
        {
            return "this run fails";
        }

        return BrokenCondition.Left switch
        {
            Named when RaceColumn.ListAll(Program).Count() == 1 => FormatRequirement(),
            Named { Name: "reordered" } when Program.Queue is not null => "out of order",
            Named { Name: "published" } when Program.Queue is not null =>
                $"{Format(BrokenCondition.Left)} of {Format(BrokenCondition.Right)} published",
            _ => $"{ProgramText.Format(BrokenCondition.Left)} {FormatRequirement()}",
        };
    }

    private string FormatRequirement()
    {
        var comparison = BrokenCondition.Sign switch
        {
            Comparison.Equal => "should be",
            Comparison.NotEqual => "shouldn't be",
            Comparison.Less => "should be below",
            Comparison.AtMost => "should be at most",
            Comparison.Greater => "should be above",
            _ => "should be at least",
        };
        var requirement = $"{comparison} {Format(BrokenCondition.Right)}";
        if (BrokenCondition.Alternative is { } alternative)
        {
            requirement += $" unless {ProgramText.Format(alternative)}";
        }

        return requirement;
    }

    private string FormatNames(IEnumerable<int> threads, string singular, string plural) =>
        Prose.FormatList([.. threads.Order().Select(Program.GetName)], singular, plural);

    private string Format(Expression expression) => Program.FormatValue(
        Program.IsTyped && expression is Term ? expression.EvaluateAsSql(GetValue) : expression.Evaluate(GetValue));

    private string Fill(string label) => race.System.Fill(label, run.Last);

    private long GetValue(string name) => race.System.GetValueOrNull(run.Last, name);
}
