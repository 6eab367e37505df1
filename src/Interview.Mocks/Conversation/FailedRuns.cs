using Interview.Mocks.Designs;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Asks what the candidate changes after a run has ruled out their drawing.</summary>
internal static class FailedRuns
{
    public const string Question = "What do you change?";

    private static readonly Cue Objection = new(CueKind.Talk, "failed-run");

    private static readonly Phrases KeepsDesign =
        new("is/its/looks/seems fine/ok/okay", "good enough", "nothing", "no change", "as it is", "leave/keep it");

    /// <summary>Records a run of the drawing, and asks about a failure unless another question is open.</summary>
    public static NewMockEvent[] RecordAndAsk(Round round)
    {
        var recorded = RecordedRun.Record(round);
        if (recorded is not [var run] || !round.Session.IsAlone || round.IsAssistantLed)
        {
            return recorded;
        }

        var (cue, result) = Cue.Parse(run.Text);
        var isFailure = RecordedRun.IsFailure(cue);
        var openQuestion = round.Open?.Cue!.Move;
        if (!isFailure && openQuestion == CueKind.Change)
        {
            // The new run answers the question.
            return [run, new Cue(CueKind.GoOn).Say()];
        }

        var canAsk = openQuestion is null or CueKind.Change;
        if (isFailure && canAsk && result.Length > 0)
        {
            return [run, new Cue(CueKind.Change).Say(Question)];
        }

        return recorded;
    }

    /// <summary>Comes back to a run that failed while another question was open.</summary>
    public static NewMockEvent? FindDueQuestion(Round round) =>
        IsQuestionDue(round) ? new Cue(CueKind.Change).Say($"Back to your run. {GetHeadline(round)} {Question}") : null;

    /// <summary>Objects once if the candidate wants to keep the design. Otherwise, moves on.</summary>
    public static NewMockEvent[] ReplyTo(Round round, Utterance message)
    {
        var insists = message.Length <= MessagePatterns.MaxRemarkWords && KeepsDesign.AreIn(message);
        if (insists && !round.HasCue(Objection))
        {
            return [Objection.Say($"The run says otherwise. {GetHeadline(round)} {Question}")];
        }

        var reply = insists
            ? new Cue(CueKind.LetGo).Say("Then we'll leave it there.")
            : new Cue(CueKind.Ack).Say("OK. You can change the drawing, and run it again.");
        if (round.Stage == round.DiveStage)
        {
            return [reply, .. DeepDives.StartNext(round)];
        }

        return [reply];
    }

    /// <summary>Whether the drawing has failed as it is now, and the interviewer hasn't asked about that.</summary>
    private static bool IsQuestionDue(Round round)
    {
        var lastRunOrQuestion = round.GetLines(CueKind.DesignRun, CueKind.Change)
            .LastOrDefault(line => line.Cue!.Move == CueKind.Change || line.Words.Length > 0);
        return lastRunOrQuestion is { Cue.Move: CueKind.DesignRun }
            && RecordedRun.HasFailed(round)
            && RecordedRun.IsCurrent(round);
    }

    private static string GetHeadline(Round round) => RecordedRun.List(round)[^1].Result.Split('\n')[0];
}
