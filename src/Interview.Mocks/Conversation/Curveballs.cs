using Interview.Mocks.Designs;
using Interview.Mocks.Rounds;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Conducts a curveball: its cause, a prediction, the run, a fix, and the fix's trade-off.</summary>
internal static class Curveballs
{
    private const string MoveOnHint = "Move on whenever you're ready.";

    /// <summary>The curveball that's awaiting a prediction, or null.</summary>
    public static MockPlace? FindPending(Round round) =>
        round.Open?.Cue is { Move: CueKind.Curveball } cue ? new MockPlace(round.LastStage, cue.Number) : null;

    /// <summary>Starts the curveball that the candidate has seen least often, preferably one that applies.</summary>
    public static NewMockEvent[] Throw(Round round)
    {
        var remaining = ListApplicable(round).Union(ListRemaining(round)).ToList();
        if (remaining.Count == 0)
        {
            return [];
        }

        var next = remaining.MinBy(number => RoundHistory.CountRoundsWith(round, number));
        var question = RoundAgenda.Ask(round.LastStage, next);
        return [.. RoundHistory.Announce(round, next), .. Introduce(round, next), question];
    }

    /// <summary>Asks for a prediction, or shows the run if the script has no such question.</summary>
    public static NewMockEvent[] AskForPrediction(Round round, int number)
    {
        if (RoundHistory.FindPrediction(round, number) is not { } prediction)
        {
            return ShowRun(round, number);
        }

        var cue = new Cue(CueKind.Predict, number);
        if (round.HasCue(cue))
        {
            return [];
        }

        var lead = RoundHistory.FindVariant(round, number) is null
            ? "Before I run it:"
            : "This time, the setup is different.";
        return [cue.Say($"{lead} {prediction.Ask}")];
    }

    /// <summary>Shows the run, and asks for a fix.</summary>
    public static NewMockEvent[] ShowRun(Round round, int number) =>
    [
        new(MockRole.Interviewer, MockEventKind.Answered, $"{new MockPlace(round.LastStage, number)}"),
        new Cue(CueKind.Run, number).Say(round.PickLeastUsed(
            "How would you fix it?", "What's your fix?", "What would you do about it?", "What do you change?")),
    ];

    /// <summary>The reply while a curveball is open, or null if none is.</summary>
    public static NewMockEvent[]? ReplyTo(Round round, Utterance message) => round.Open?.Cue switch
    {
        { Move: CueKind.Curveball, Number: var number } => AskForPrediction(round, number),
        { Move: CueKind.Run, Number: var number } => AskForFix(round, number, message),
        { Move: CueKind.Predict or CueKind.ChooseFix } =>
            [new Cue(CueKind.Talk).Say("I can only test one of the options, so choose the closest.")],
        { Move: CueKind.Price, Number: var number } => ReplyToTradeOff(round, number, message),
        _ => null,
    };

    /// <summary>Ends the interview if the last stage has no curveball left. Otherwise, it's empty.</summary>
    public static NewMockEvent[] Close(Round round)
    {
        if (round.Stage < round.LastStage || ListRemaining(round).Any() || round.GetLines(CueKind.Over).Any())
        {
            return [];
        }

        return [new Cue(CueKind.Over).Say("That's the end of the interview. Thanks! Press Finish for your report.")];
    }

    /// <summary>Whether the candidate has already discussed the same failure in a deep dive.</summary>
    public static bool RepeatsDive(Round round, int number)
    {
        if (round.Script.Curveballs[number].Dive is not { } dive)
        {
            return false;
        }

        // With a partner, the answers are spoken and not recorded, so it's enough that the question was asked.
        return round.Session.IsAlone
            ? round.Lines.Any(line => line is { IsCandidates: true, IsRemark: false } && line.Dive == dive)
            : round.GetLines(CueKind.Dive).Any(line => line.Cue!.Number == dive && line.Words.Length > 0);
    }

    /// <summary>The reply to a chosen fix, whose result is already in the conversation.</summary>
    public static NewMockEvent[] ReplyToFix(Round round, MockEvent chosen)
    {
        var choice = FixChoice.Parse(round.Script, chosen);
        if (choice is null || FixChoice.ListForCurveball(round, choice.Curveball).Count > 1)
        {
            return [new Cue(CueKind.Wait).Say()];
        }

        var working = round.Script.Curveballs[choice.Curveball].Options.FirstOrDefault(option => option.Holds);
        if (choice.Option is { Holds: true } || working is null)
        {
            return [AskAboutCost(round, choice.Curveball)];
        }

        var cue = new Cue(CueKind.Price, choice.Curveball);
        return [cue.Say($"Here's my fix. {working.Text}. What does that cost us?")];
    }

    /// <summary>The remaining curveballs that the drawing invites, and then others that apply.</summary>
    private static IEnumerable<int> ListApplicable(Round round)
    {
        // A reply to the interviewer's question about the board doesn't count as part of the design yet.
        var design = round.Lines
            .Where(line => line.IsCandidates)
            .Where(line => line.RepliesTo is null or { Cue.Move: not (CueKind.Board or CueKind.Then) })
            .Select(line => line.Stated)
            .Concat(round.Written)
            .Append(new Utterance(BoardGraph.Build(round).PartNames))
            .ToList();
        return ListInvited(round).Select(invited => invited.Number).Union(ListRemaining(round).Where(Applies));

        bool Applies(int number)
        {
            var needs = round.Script.Curveballs[number].Needs;
            return needs.Written.IsEmpty || design.Exists(needs.AreAffirmedIn);
        }
    }

    private static IEnumerable<int> ListRemaining(Round round) => Enumerable.Range(0, round.Script.Curveballs.Length)
        .Where(number => !round.HasCue(new Cue(CueKind.Curveball, number)) && !RepeatsDive(round, number));

    private static NewMockEvent[] ReplyToTradeOff(Round round, int number, Utterance message)
    {
        var price = round.Script.Curveballs[number].ModelPrice;
        if (price is not null && StatementResponder.IsStuck(message))
        {
            return Conclude(round, new Cue(CueKind.GoOn), $"Here's the trade-off of the usual fix. {price}");
        }

        return Conclude(round, new Cue(CueKind.Ack), "That's all for this one.");
    }

    private static NewMockEvent[] Conclude(Round round, Cue cue, string words)
    {
        var closing = Close(round);
        if (closing.Length == 0)
        {
            return [cue.Say($"{words} {MoveOnHint}")];
        }

        return [cue.Say(words), .. closing];
    }

    private static IEnumerable<(int Number, string Box)> ListInvited(Round round) =>
        from question in ConfirmedDesign.ListQuestions(round)
        from number in ListRemaining(round)
        where round.GetCurveball(number).Run?.Split('?')[0] == question.Scenario
        select (number, question.Box.Name);

    /// <summary>Names the box, but not what goes wrong there: that's the curveball's question.</summary>
    private static NewMockEvent[] Introduce(Round round, int number)
    {
        var cue = new Cue(CueKind.Suppose);
        var note = round.HasCue(cue) || round.GetCurveball(number).Run is null
            ? ""
            : "My simulations use their own numbers, not yours.";
        if (ListInvited(round).FirstOrDefault(invited => invited.Number == number).Box is { } box)
        {
            return [cue.Say($"Suppose the next one happens on your path through “{box}”. {note}")];
        }

        if (round.HasCue(cue) && ListApplicable(round).Contains(number))
        {
            return [];
        }

        return [cue.Say($"Suppose the following happens, even where your design differs. {note}")];
    }

    private static NewMockEvent[] AskForFix(Round round, int number, Utterance message)
    {
        var curveball = round.Script.Curveballs[number];
        if (!curveball.Options.IsEmpty)
        {
            var question = StatementResponder.IsStuck(message) ? "Which of these would you try?" : "Which is closest?";
            return [new Cue(CueKind.ChooseFix, number).Say(question)];
        }

        var way = curveball.Way ?? round.GetCurveball(number).More?.Plain;
        return
        [
            new Cue(CueKind.Way, number).Say($"I can't run your fix, so compare it with this one. {way}"),
            AskAboutCost(round, number),
        ];
    }

    private static NewMockEvent AskAboutCost(Round round, int number) => new Cue(CueKind.Price, number).Say(
        round.PickLeastUsed(
            "What does that cost us?", "What do we pay for that?", "What's the downside?", "What do we give up?"));
}
