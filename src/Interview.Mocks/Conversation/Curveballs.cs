using Interview.Mocks.Rounds;
using Interview.Mocks.Runs;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Break, predict, run, repair: how the interviewer throws a curveball, and takes it to its end.</summary>
internal static class Curveballs
{
    /// <summary>The curveball that's awaiting a prediction, or null.</summary>
    public static MockPlace? FindPending(Round round) =>
        round.Open?.Cue is { Move: CueKind.Curveball } cue ? new MockPlace(round.LastStage, cue.Number) : null;

    /// <summary>The remaining curveballs that apply to what the candidate has drawn or proposed.</summary>
    public static IEnumerable<int> ListApplicable(Round round)
    {
        // What the interviewer's own question about the board brought up isn't part of the design yet.
        var design = round.Lines
            .Where(line => line is { IsCandidates: true, RepliesTo.Cue.Move: not (CueKind.Board or CueKind.Then) }
                or { IsCandidates: true, RepliesTo: null })
            .Select(line => line.Stated)
            .Concat(round.Written)
            .Append(new Utterance(BoardGraph.Of(round.Board).PartNames))
            .ToList();
        return ListRemaining(round).Where(number => round.Script.Curveballs[number].Needs is var needs
            && (needs.Written.IsEmpty || design.Exists(needs.AreAffirmedIn)));
    }

    /// <summary>
    /// Throws the first that fits. Where none does, the interviewer says so, and asks to assume the part.
    /// </summary>
    public static NewMockEvent[] Throw(Round round)
    {
        if (ListApplicable(round).Take(1).ToList() is [var fitting])
        {
            return [RoundAgenda.Ask(round.LastStage, fitting)];
        }

        var suppose = round.PickLeastUsed(
            "The next one is about a part that I haven't seen in your design. Say you had it.",
            "Again, assume that your design has what this one needs.",
            "This one goes beyond your design, too.");
        return ListRemaining(round).Take(1).ToList() is [var other]
            ? [new Cue(CueKind.Talk).Say(suppose), RoundAgenda.Ask(round.LastStage, other)]
            : [];
    }

    /// <summary>Shows the run, and asks for a fix.</summary>
    public static NewMockEvent[] Run(Round round, int number, MockRuns runs)
    {
        var place = new MockPlace(round.LastStage, number);
        var ask = runs.Find(round.Mock.FindPrompt(place)!.Run!)?.IsKept == true
            ? round.PickLeastUsed("What would you do about it?", "What would you change?")
            : round.PickLeastUsed(
                "How would you fix it?", "What's your fix?", "How do you fix that?", "What do you change?");
        return [new(MockRole.Interviewer, MockEventKind.Answered, $"{place}"), new Cue(CueKind.Run, number).Say(ask)];
    }

    /// <summary>The reply while a curveball is open, or null if none is.</summary>
    public static NewMockEvent[]? ReplyTo(Round round, Utterance message, MockRuns runs) => round.Open?.Cue switch
    {
        { Move: CueKind.Curveball, Number: var number } =>
            TryFix(round, number, [message], runs)
            ?? TryFix(round, number, [.. round.OwnWords], runs)
            ?? Run(round, number, runs),
        { Move: CueKind.Run, Number: var number } =>
            TryFix(round, number, [message], runs) ?? SuggestFix(round, number),
        { Move: CueKind.Price } when StatementResponder.IsStuck(message) =>
            [new Cue(CueKind.GoOn)
                .Say(round.PickLeastUsed("Have an answer to that one before the real thing.", "Moving on."))],
        { Move: CueKind.Price } => [StatementResponder.Acknowledge(round)],
        _ => null,
    };

    /// <summary>The reply to a fix submitted through the form, whose run is already in the conversation.</summary>
    public static NewMockEvent[] ReplyToFix(Round round, CurveballFixAttempt? repair, MockRuns runs) =>
        repair is not null && runs.Find(repair.Run)?.IsKept == true && round.Open?.Cue!.Move == CueKind.Run
            ? [new Cue(CueKind.Holds, repair.Place.Number).Say(), .. AskAboutTradeOff(round, repair.Place.Number)]
            : [new Cue(CueKind.Wait).Say()];

    private static IEnumerable<int> ListRemaining(Round round) => Enumerable.Range(0, round.Script.Curveballs.Length)
        .Where(number => !round.HasCue(new Cue(CueKind.Curveball, number)));

    /// <summary>
    /// Runs a fix that the candidate named. One that can't be run counts only as an answer to the run.
    /// </summary>
    /// <remarks>A wrong answer can match a fix's phrases, so the reply never says that the answer works.</remarks>
    private static NewMockEvent[]? TryFix(Round round, int number, List<Utterance> messages, MockRuns runs)
    {
        var named = round.Script.Curveballs[number].LegacyFixes.Index()
            .Where(fix => messages.Exists(fix.Item.Heard.AreAffirmedIn))
            .ToList();
        if (named.Find(fix => fix.Item.Run is { } run && runs.Find(run)?.IsKept == true) is (var place, { } match))
        {
            var lead =
                round.PickLeastUsed("I can't run your own design, so I ran a standard fix.", "Here's a standard fix.");
            var settings = runs.DescribeFix(round.Mock, number, match.Run!);
            var words = $"{lead} {settings}. That one holds, so compare it with yours.";
            return [new Cue(CueKind.Holds, $"{number}+{place}").Say(words), .. AskAboutTradeOff(round, number)];
        }

        var unverified = round.PickLeastUsed(
            "That sounds like a standard fix, but I can't simulate it, so I haven't checked it.",
            "I can't simulate that one, so I haven't checked it.");
        return round.Open!.Cue!.Move == CueKind.Run && named.Exists(fix => fix.Item.Run is null)
            ? [new Cue(CueKind.Holds, number).Say(unverified), .. AskAboutTradeOff(round, number)]
            : null;
    }

    private static NewMockEvent[] SuggestFix(Round round, int number)
    {
        var way = round.Script.Curveballs[number].Way ?? round.Mock.Stages[^1].Prompts[number].More?.Plain;
        var lead = round.PickLeastUsed("Here's one way.", "This is what I'd do.", "One option:", "Try this.");
        return [new Cue(CueKind.Way, number).Say($"{lead} {way}"), .. AskAboutTradeOff(round, number)];
    }

    private static NewMockEvent[] AskAboutTradeOff(
        Round round, int number) => RuleFindings.GetCurveballAnswer(round, number).Price is null
        ? [new Cue(CueKind.Price, number).Say(round.PickLeastUsed(
            "What does that cost us?", "What do we pay for that?", "What's the downside?", "What do we give up?"))]
        : [];
}
