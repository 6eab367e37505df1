using Interview.Mocks.Rounds;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Replies to remarks, which never count as the answer to the open question.</summary>
internal static class RemarkResponder
{
    /// <summary>The reply to a message that is a remark or ends with one, or null for any other.</summary>
    public static NewMockEvent[]? ReplyTo(Round round, Utterance message)
    {
        if (MessagePatterns.RefersBack(message))
        {
            return null;
        }

        if (RemarkPatterns.Classify(message) is { } kind)
        {
            return Reply(round, kind, CueKind.Remark);
        }

        if (ReplyToReviewRequest(round, message) is { } question)
        {
            return question;
        }

        // What precedes a remark still counts, and "What do you think?" after an answer only ends that answer.
        var ending = message.Sentences.Length > 1 ? RemarkPatterns.Classify(message.Sentences[^1]) : null;
        if (ending is null || (ending == RemarkKind.Critique && round.Open is not null))
        {
            return null;
        }

        return StatementResponder.ChallengeRedFlag(round, message) ?? Reply(round, ending.Value, CueKind.Talk);
    }

    /// <summary>Asks once before it takes a doubtful message as the answer. Returns null for any other.</summary>
    public static NewMockEvent[]? ConfirmAnswer(Round round, Utterance message)
    {
        if (round.Open is not { Cue.Move: not (CueKind.Predict or CueKind.ChooseFix) })
        {
            return null;
        }

        var cue = new Cue(CueKind.Talk, $"confirm+{round.Open.Number}");
        var isDoubtful = RemarkPatterns.MayBeRemark(message, round.Bank.Scripts.Lexicon)
            && !StatementResponder.IsStuck(message)
            && !MessagePatterns.RefersBack(message);
        if (!isDoubtful || round.HasCue(cue))
        {
            return null;
        }

        return [cue.Say("Is that your answer? If not, take your time.")];
    }

    /// <summary>The kind of remark that a line replies to, if any.</summary>
    public static RemarkKind? FindKind(Cue? cue)
    {
        if (cue?.Move is not (CueKind.Remark or CueKind.Talk))
        {
            return null;
        }

        return Enum.TryParse<RemarkKind>(cue.About, out var kind) ? kind : null;
    }

    /// <summary>The open question, or else the last question or task.</summary>
    public static string GetQuestion(Round round)
    {
        var last = round.Open
            ?? round.Lines.Last(line => line is { Words: not "", Cue: { Asks: true } or { Move: CueKind.Stage } });
        return last is { Stage: 0, Cue.Asks: false } ? round.Mock.Opening.Plain : last.Words;
    }

    private static NewMockEvent[]? Reply(Round round, RemarkKind kind, CueKind move)
    {
        var cue = new Cue(move, $"{kind}");
        return kind switch
        {
            RemarkKind.Moment => [cue.Say("Take your time.")],
            RemarkKind.Time => [cue.Say(TimeReminders.DescribeRemainingTime(round, round.Lines[^1].At))],
            RemarkKind.Repeat => [cue.Say($"Sure, once more. {GetQuestion(round)}")],
            RemarkKind.Hint => Hints.Give(round, cue),
            RemarkKind.Critique when round.Open is { } open => [cue.Say($"Let's finish this one first. {open.Words}")],
            RemarkKind.Critique when round.Stage >= round.DesignStage => [cue.Say(), QuestionDesign(round)],
            RemarkKind.Reason when FindLastFix(round) is { } fix =>
                [cue.Say($"{Explain(round, fix)} {round.Open?.Words}")],
            _ => null,
        };
    }

    /// <summary>Replies to "Does that look right?" about the design. Returns null for anything else.</summary>
    private static NewMockEvent[]? ReplyToReviewRequest(Round round, Utterance message)
    {
        if (round.Stage < round.DesignStage || round.Open is not null || message.Sentences is not [.., var last])
        {
            return null;
        }

        var cue = new Cue(CueKind.Talk, nameof(RemarkKind.Critique));
        if (MessagePatterns.AsksForRun(last))
        {
            return round.CanRunDesign
                ? [cue.Say("Press “Run my design” on the whiteboard.")]
                : [cue.Say("This interview has no run."), QuestionDesign(round)];
        }

        if (!MessagePatterns.AsksForReview(last))
        {
            return null;
        }

        return StatementResponder.ChallengeRedFlag(round, message)
            ?? [cue.Say("I can't judge that, so I'll ask instead."), QuestionDesign(round)];
    }

    private static NewMockEvent QuestionDesign(Round round)
    {
        if (AskAboutBoard(round) is { } aboutBoard)
        {
            return aboutBoard;
        }

        if (round.Stage == round.DesignStage && RoundAgenda.AskAboutOpenPoint(round, CueKind.Point) is { } aboutPoint)
        {
            return aboutPoint;
        }

        return new Cue(CueKind.Probe).Say(round.PickLeastUsed(
            "Pick the machine that you can least afford to lose. What happens when it dies?",
            "A request times out halfway, and the client retries. What happens?"));
    }

    private static NewMockEvent? AskAboutBoard(Round round)
    {
        if (round.Board.Boxes.IsEmpty)
        {
            return null;
        }

        return BoardRules.Ask(round) ?? AskAboutLoad(round);
    }

    private static NewMockEvent? AskAboutLoad(Round round)
    {
        var cue = new Cue(CueKind.Board, "load");
        return round.HasCue(cue) ? null : cue.Say("Which box in your drawing runs out of capacity first, and when?");
    }

    private static string Explain(Round round, FixChoice fix)
    {
        var explanation = fix.Option?.Why ?? fix.Outcome;
        if (round.FindTopic(fix.Curveball) is { } topic)
        {
            explanation += $" Afterward, read the guide “{topic.Title}”.";
        }

        return explanation;
    }

    private static FixChoice? FindLastFix(Round round)
    {
        var cue = round.GetLines(CueKind.Curveball, CueKind.Dive).LastOrDefault()?.Cue;
        if (cue?.Move != CueKind.Curveball)
        {
            return null;
        }

        return FixChoice.ListForCurveball(round, cue.Number).LastOrDefault();
    }
}
