using Interview.Mocks.Estimates;
using Interview.Mocks.Listening;
using Interview.Mocks.Rounds;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Responds to the candidate's statements. The interviewer asks and listens, but doesn't teach.</summary>
internal static class StatementResponder
{
    /// <summary>A message with more words than this gets an "OK."</summary>
    private const int AckWordThreshold = 20;

    /// <summary>A message this dense with numbers is a calculation, which needs no sentence.</summary>
    private const int MaxWordsPerNumber = 5;

    private static readonly Cue SentenceRequest = new(CueKind.Talk, "keywords");

    private static readonly Phrases ApprovalPhrases =
        new("is that/this right/ok/okay/correct/good/fine", "right track");

    /// <summary>Acknowledgments, used in turn. None approves, because the rules can't judge an answer.</summary>
    public static string[] Acks { get; } = ["OK.", "Noted.", "All right."];

    public static bool IsStuck(Utterance message) =>
        MessagePatterns.IsStuck(message) || MessagePatterns.AsksToSkip(message);

    public static NewMockEvent Acknowledge(Round round) =>
        new Cue(CueKind.Ack).Say(Acks[round.GetLines(CueKind.Ack).Count() % Acks.Length]);

    /// <summary>Replies using the first rule that applies.</summary>
    public static NewMockEvent[] ReplyTo(Round round, Utterance message)
    {
        if (MessagePatterns.RefersBack(message))
        {
            return AcceptEarlierAnswer(round);
        }

        if (MessagePatterns.AsksToSkip(message))
        {
            return SkipQuestion(round);
        }

        if (MessagePatterns.IsStuck(message))
        {
            return HelpWhenStuck(round);
        }

        return ChallengeRedFlag(round, message)
            ?? ChallengeEstimate(round, message)
            ?? AskForSentence(round, message)
            ?? Continue(round, message);
    }

    /// <summary>Asks about the first estimate that's far off, once per estimate.</summary>
    public static NewMockEvent[]? ChallengeEstimate(Round round, Utterance message)
    {
        if (round.Stage == Round.ClarifyStage)
        {
            return null;
        }

        foreach (var outlier in EstimateOutliers.Find(message, round.Script))
        {
            var cue = new Cue(CueKind.Number, outlier.Subject);
            if (!round.HasCue(cue))
            {
                return [cue.Say($"How did you get {outlier.Text}?")];
            }
        }

        return null;
    }

    public static NewMockEvent[]? ChallengeRedFlag(Round round, Utterance message)
    {
        if (round.Stage == Round.ClarifyStage)
        {
            return null;
        }

        foreach (var (number, flag) in round.Script.Flags.Index())
        {
            var cue = new Cue(CueKind.Flag, number);
            var isRaised = round.Listener.Detects(flag.Heard, message) && !flag.Unless.AreIn(message);
            if (isRaised && !round.HasCue(cue))
            {
                return [cue.Say(flag.Ask)];
            }
        }

        return null;
    }

    /// <summary>Asks something easier the first time, and changes the subject the second time.</summary>
    private static NewMockEvent[] HelpWhenStuck(Round round)
    {
        var open = round.Open?.Cue;
        var easierQuestion = open?.Move switch
        {
            CueKind.Board => BoardRules.AskFollowUp(open),
            CueKind.Harder or CueKind.Cost => null,
            _ when round.Dive is { } dive => DeepDives.AskEasierQuestion(round, dive),
            null or CueKind.Number =>
                Hints.SuggestQuestion(round) ?? RoundAgenda.AskAboutOpenPoint(round, CueKind.Point),
            _ => null,
        };
        return easierQuestion is not null ? [easierQuestion] : SkipQuestion(round);
    }

    private static NewMockEvent[] SkipQuestion(Round round)
    {
        if (round.Open is null)
        {
            return DropQuestion(round, "Move on whenever you're ready.");
        }

        // A candidate who gives up on the dive itself isn't asked its harder question.
        var next = round.Open.Cue!.Move is CueKind.Dive or CueKind.Easier ? DeepDives.StartNext(round) : MoveOn(round);
        var words = round.PickLeastUsed("No problem. Moving on.", "We'll leave it there.", "Let's skip that one.");
        return [new Cue(CueKind.GoOn).Say(words), .. next];
    }

    private static NewMockEvent[] AcceptEarlierAnswer(Round round)
    {
        var open = round.Open?.Cue;
        var point = RoundAgenda.FindPoint(round, open);
        if (open?.Move == CueKind.Number || point is { Numbers.IsEmpty: false })
        {
            return DropQuestion(round, "Then I'll go by the numbers that you gave.");
        }

        if (point is null)
        {
            return DropQuestion(round, "Then I won't make you repeat it.", "Then we'll leave it at that.");
        }

        return DropQuestion(
            round,
            "Sorry, then I missed it. You can point to it in the review afterward.",
            "Then I missed it. Point to it in the review.");
    }

    /// <summary>Asks for a sentence instead of a list of keywords, once per question, and then moves on.</summary>
    private static NewMockEvent[]? AskForSentence(Round round, Utterance message)
    {
        var isCalculation = message.Length <= message.Numbers.Length * MaxWordsPerNumber
            || (!message.Numbers.IsEmpty && message.Text.Contains('=', StringComparison.Ordinal));
        if (isCalculation || !Listener.IsKeywordList(message))
        {
            return null;
        }

        var hasAsked = round.Lines.Reverse()
            .TakeWhile(line => line.Cue is null or { IsAside: true })
            .Any(line => line.Cue?.About == SentenceRequest.About);
        if (hasAsked)
        {
            return DropQuestion(
                round, "I still can't follow, but let's keep going.", "I didn't follow that either. Let's go on.");
        }

        var request = round.PickLeastUsed(
            "That sounds like a list of terms to me. Can you explain it in a sentence?",
            "I can't tell how those fit together. Can you put it in a sentence?",
            "Say that as a sentence, please: what does what, and why?");
        return [SentenceRequest.Say(request)];
    }

    private static NewMockEvent[] DropQuestion(Round round, params string[] phrasings) =>
        [new Cue(CueKind.GoOn).Say(round.PickLeastUsed(phrasings)), .. MoveOn(round)];

    /// <summary>Returns the next events after the interviewer drops the pending question.</summary>
    public static NewMockEvent[] MoveOn(Round round)
    {
        if (round.Open?.Cue!.Move == CueKind.LastPoint)
        {
            return RoundAgenda.BeginStage(round, round.Stage + 1);
        }

        if (round.Dive is { } dive)
        {
            return DeepDives.MoveOn(round, dive);
        }

        return [];
    }

    private static NewMockEvent[] Continue(Round round, Utterance message)
    {
        var open = round.Open?.Cue;
        if (open is not null && Insists(round, open, message))
        {
            return DropObjection(round, message);
        }

        return open?.Move switch
        {
            CueKind.LastPoint => [Acknowledge(round), .. MoveOn(round)],
            CueKind.Change => FailedRuns.ReplyTo(round, message),
            CueKind.Worry => [new Cue(CueKind.Remedy).Say("What would you do about it first?")],
            CueKind.Board when !BoardRules.IsResolved(round, open, message)
                && BoardRules.AskFollowUp(open, RoundAgenda.AdmitMissing(round)) is { } followUp => [followUp],
            _ => ReplyByDefault(round, message),
        };
    }

    private static NewMockEvent[] DropObjection(Round round, Utterance message)
    {
        var words =
            round.PickLeastUsed("Let's keep that in mind.", "We may come back to that.", "I'll make a note of it.");
        var reply = new Cue(CueKind.LetGo).Say(words);
        if (round.Dive is { } dive)
        {
            return [reply, .. DeepDives.Continue(round, dive, message)];
        }

        return [reply];
    }

    private static NewMockEvent[] ReplyByDefault(Round round, Utterance message)
    {
        if (round.Dive is { } dive)
        {
            return DeepDives.ReplyTo(round, dive, message);
        }

        var hasOpenQuestion = round.Open is not null;
        if (!hasOpenQuestion && ApprovalPhrases.AreIn(message))
        {
            var question = round.PickLeastUsed(
                "What could go wrong with it?", "You tell me. Where would it break?", "How would you find out?");
            return [new Cue(CueKind.Probe).Say(question)];
        }

        var isPrompted = hasOpenQuestion || round.Lines.Last(line => !line.IsCandidates).Cue!.Move == CueKind.Quiet;
        if (isPrompted || message.Length > AckWordThreshold)
        {
            return [Acknowledge(round)];
        }

        return [new Cue(CueKind.Wait).Say()];
    }

    /// <summary>Whether the candidate stands by a red flag or an estimate that the interviewer challenged.</summary>
    private static bool Insists(Round round, Cue open, Utterance message) => open.Move switch
    {
        CueKind.Flag => round.Script.Flags.ElementAtOrDefault(open.Number)?.Unless.AreIn(message) == false,
        CueKind.Number => EstimateOutliers.Find(message, round.Script).Any(outlier => outlier.Subject == open.About),
        _ => false,
    };
}
