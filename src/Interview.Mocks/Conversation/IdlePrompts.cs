using Interview.Mocks.Rounds;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Decides when the interviewer speaks first. It never does while the candidate is typing or drawing.
/// </summary>
internal static class IdlePrompts
{
    private static readonly TimeSpan MinIdleTime = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan StageChangeDelay = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan QuestionDelay = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ThinkingTime = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan NudgeDelay = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan UnexplainedBoardDelay = TimeSpan.FromMinutes(2);

    /// <summary>The minimum time between two unsolicited questions.</summary>
    private static readonly TimeSpan QuestionInterval = TimeSpan.FromMinutes(3);

    private static readonly string[] Nudges =
        ["What are you thinking about?", "Talk me through where you are.", "Think out loud, if you can."];

    /// <summary>Returns the lines that the interviewer should say unprompted now, usually none.</summary>
    /// <param name="now">The round's elapsed time.</param>
    /// <param name="idle">For how long the candidate hasn't typed, drawn, or spoken.</param>
    public static NewMockEvent[] GetDue(Round round, TimeSpan now, TimeSpan idle)
    {
        var sinceLastLine = now - round.Lines.Last(line => line.Cue is not { Move: CueKind.Wait, About: "" }).At;
        var silence = idle < sinceLastLine ? idle : sinceLastLine;
        var isThinking =
            sinceLastLine < ThinkingTime && RemarkResponder.FindKind(round.Lines[^1].Cue) == RemarkKind.Moment;
        if (silence < MinIdleTime || isThinking || round.GetLines(CueKind.Over).Any())
        {
            return [];
        }

        if (TimeReminders.AnnounceTimeUp(round, now) is { } timeUp)
        {
            return [timeUp];
        }

        // A reminder waits while a question is open. A deep dive always has one open, so a pause is enough there.
        var isPausedInDive = round.Dive is not null && silence >= QuestionDelay;
        var canInterrupt = round.Open is null || sinceLastLine >= ThinkingTime || isPausedInDive;
        if (canInterrupt && TimeReminders.FindDue(round, now) is { } reminder)
        {
            return [reminder];
        }

        return BreakSilence(round, now, silence);
    }

    private static NewMockEvent[] BreakSilence(Round round, TimeSpan now, TimeSpan silence)
    {
        var canStartTopic =
            round.Open is null && TimeReminders.GetRemainingTime(round, now) > TimeReminders.WrapUpDuration;
        if (!canStartTopic)
        {
            return Nudge(round, silence);
        }

        if (StartNewTopic(round, now, silence) is { } newTopic)
        {
            return newTopic;
        }

        if (silence < QuestionDelay)
        {
            return Nudge(round, silence);
        }

        var offer = RoundAgenda.OfferRun(round);
        return offer.Length > 0 ? offer : Nudge(round, silence);
    }

    private static NewMockEvent[]? StartNewTopic(Round round, TimeSpan now, TimeSpan silence)
    {
        if (silence >= StageChangeDelay
            && round.Stage == round.DiveStage
            && now >= TimeReminders.GetStageEnd(round, round.DiveStage))
        {
            return RoundAgenda.BeginStage(round, round.LastStage);
        }

        if (silence < QuestionDelay)
        {
            return null;
        }

        if (FailedRuns.FindDueQuestion(round) is { } question)
        {
            return [question];
        }

        var closing = Curveballs.Close(round);
        if (closing.Length > 0)
        {
            return closing;
        }

        return AskAboutWork(round, now, silence);
    }

    private static NewMockEvent[]? AskAboutWork(Round round, TimeSpan now, TimeSpan silence)
    {
        if (StatementResponder.ChallengeEstimate(round, new Utterance(round.Estimates)) is { } challenge)
        {
            return challenge;
        }

        var hasAskedRecently = round.GetLines(CueKind.Board, CueKind.EmptyBoard, CueKind.Curveball)
            .Any(line => now - line.At < QuestionInterval);
        if (hasAskedRecently || round.Stage < round.DesignStage)
        {
            return null;
        }

        if (round.Stage == round.LastStage)
        {
            return Curveballs.Throw(round);
        }

        return AskAboutBoard(round, now, silence) is { } remark ? [remark] : null;
    }

    private static NewMockEvent? AskAboutBoard(Round round, TimeSpan now, TimeSpan silence)
    {
        var design = round.Lines.Where(line => line.Stage >= round.DesignStage).ToList();
        if (round.Board.Boxes.IsEmpty)
        {
            if (round.Mock.IsDesign
                && now - design[0].At >= QuestionInterval
                && !round.GetLines(CueKind.EmptyBoard).Any())
            {
                return new Cue(CueKind.EmptyBoard).Say(
                    "Sketch it while you talk. A client, a service, and a database will do for a start.");
            }

            return null;
        }

        var names = new Phrases(round.Board.Boxes.SelectMany(box => box.Name.Split(' ', '/')));
        var isExplained = design.Exists(line => line.IsCandidates && names.AreIn(line.Stated));
        var isSilent = silence >= UnexplainedBoardDelay || round.Lines[^1].Cue?.Move == CueKind.Quiet;
        return isExplained || isSilent ? BoardRules.Ask(round) : null;
    }

    /// <summary>Prompts a silent candidate once per silence, without repeating a phrasing.</summary>
    private static NewMockEvent[] Nudge(Round round, TimeSpan silence)
    {
        var wasNudged = round.Lines.Reverse().TakeWhile(line => !line.IsCandidates)
            .Any(line => line.Cue!.Move == CueKind.Quiet);
        var words = Nudges.ElementAtOrDefault(round.GetLines(CueKind.Quiet).Count());
        var isDue = silence >= NudgeDelay && !wasNudged;
        if (!isDue || words is null || round.GetLines(CueKind.Remedy).Any())
        {
            return [];
        }

        return [new Cue(CueKind.Quiet).Say(words)];
    }
}
