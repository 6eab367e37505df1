using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Stories;

/// <summary>Validates a story against its stage and its scenario.</summary>
internal static class StoryChecks
{
    private const int MaxRowNodes = 5;
    private const int MaxCircleNodes = 16;

    /// <summary>Reports a story's errors without running its scenario.</summary>
    public static void Check(ReadStory read, IScenario scenario, FaultList faults)
    {
        if (read.Invariant is { } name && scenario.Invariants.All(invariant => invariant.Name != name))
        {
            faults.Add(
                1,
                $"The scenario has no invariant \"{name}\".",
                $"It has {string.Join(", ", scenario.Invariants.Select(invariant => invariant.Name))}.");
        }

        foreach (var key in read.Story?.Words.Keys ?? [])
        {
            if (!IsSetting(scenario, key))
            {
                faults.Add(1, $"\"{key}\" under words isn't a setting.", "Write a setting, or setting=value.");
            }
        }

        WidgetChecks.CheckLabels(read.Story, scenario, faults);
        foreach (var situation in read.Situations)
        {
            Check(situation, scenario.Id, faults);
        }
    }

    /// <summary>Runs each situation, and returns an error wherever the simulator contradicts the story.</summary>
    public static IEnumerable<Fault> Verify(ReadStory read)
    {
        if (read.Story is null)
        {
            return [];
        }

        var faults = new FaultList(read.File.Path);
        foreach (var situation in read.Situations)
        {
            if (ScenarioLink.GetRun(situation.Link) is not { } run)
            {
                continue;
            }

            foreach (var problem in FindProblems(situation, run, read.Invariant))
            {
                faults.Add(situation.Line, problem, "Describe what happens in the run.");
            }

            new PointerChecks(situation, new EventNames(run.Trace), faults).Run();
        }

        WidgetChecks.RunChallenges(read.Story, faults);
        return faults.ToImmutableArray();
    }

    public static bool IsSetting(IScenario scenario, string key)
    {
        var parts = key.Split('=', 2);
        var parameter = scenario.Parameters.FirstOrDefault(parameter => parameter.Name == parts[0]);
        if (parameter is OneOf choice && parts is [_, var value])
        {
            return choice.Values.Contains(value, StringComparer.Ordinal);
        }

        return parameter is not null;
    }

    private static void Check(ReadSituation read, string slug, FaultList faults)
    {
        var errors = CheckSettings(read, slug).Concat(CheckStage(read.Situation)).Concat(CheckMoments(read.Situation));
        foreach (var (problem, advice) in errors)
        {
            faults.Add(read.Line, $"{read.Situation.Name}: {problem}", advice);
        }
    }

    private static IEnumerable<(string Problem, string Advice)> CheckSettings(ReadSituation read, string slug)
    {
        if (read.Link.Split('?')[0] != slug)
        {
            return [($"`{read.Link}` is another scenario.", $"Write `{slug}` with its settings.")];
        }

        return ScenarioLink.FindProblems(read.Link).Select(problem => (problem, "Correct the settings."));
    }

    private static IEnumerable<(string Problem, string Advice)> CheckStage(Situation situation)
    {
        var nodes = situation.Stage.SelectMany(row => row.Nodes).Select(node => node.Name).ToImmutableArray();
        var duplicates = nodes.CountBy(node => node, StringComparer.Ordinal).Where(count => count.Value > 1);
        foreach (var duplicate in duplicates)
        {
            yield return ($"\"{duplicate.Key}\" is on the stage twice.", "Give each node its own name.");
        }

        if (situation.Stage.Any(row => row.Nodes.Length > (row.IsCircle ? MaxCircleNodes : MaxRowNodes)))
        {
            yield return (
                "a row is too long.",
                $"A row has up to {MaxRowNodes} nodes, a circle up to {MaxCircleNodes}.");
        }

        var usedNames = situation.Moments.SelectMany(moment => moment.Actions).SelectMany(ListNames);
        foreach (var name in usedNames.Except(nodes, StringComparer.Ordinal))
        {
            yield return ($"\"{name}\" is not on the stage.", $"There are {string.Join(", ", nodes)}.");
        }
    }

    private static IEnumerable<(string Problem, string Advice)> CheckMoments(Situation situation)
    {
        if (!situation.Moments.IsEmpty && situation.Moments.Count(moment => moment.IsKept is not null) != 1)
        {
            yield return (
                "the invariant must be decided exactly once.",
                "Write `kept` or `broken` at the moment that decides it.");
        }
    }

    private static IEnumerable<string> ListNames(StageAction action) => action switch
    {
        MessageTravels message => message.From.Concat(message.To),
        NodeShows shown => [shown.Node],
        NodeBecomes role => [role.Node],
        NodeRuns runs => [runs.Node],
        NodesOutlined outline => outline.Members,
        NodePoints arrow => [arrow.Node, arrow.Target],
        NetworkSplits split => split.Groups.SelectMany(group => group),
    };

    private static IEnumerable<string> FindProblems(ReadSituation read, ScenarioRun run, string? invariant)
    {
        var name = read.Situation.Name;
        if (invariant is not null && read.Situation.IsKept is { } isKept)
        {
            var verdict = run.Verdicts.FirstOrDefault(verdict => verdict.Invariant.Name == invariant);
            if (verdict is not null && verdict.Holds != isKept)
            {
                yield return $"{name}: the run says that \"{invariant}\" {(verdict.Holds ? "holds" : "is broken")}.";
            }
        }

        if (read.Fact?.Split('=', 2) is [var fact, var expected])
        {
            var value = run.Find(fact)?.Value;
            if (value is null || !value.IsMatchedBy(expected))
            {
                yield return $"{name}: {fact} is {value?.Text ?? "unknown"}, not {expected}.";
            }
        }

        if (invariant is null && read.Fact is null)
        {
            yield return $"{name}: nothing proves how it ends: name an invariant, or write `fact: name=value`.";
        }
    }
}
