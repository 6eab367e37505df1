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
        var sinceLine = now - round.Lines.Last(line => line.Cue is not { Move: CueKind.Wait, About: "" }).At;
        var still = idle < sinceLine ? idle : sinceLine;
        var isThinking = sinceLine < ThinkingTime && RemarkResponder.FindKind(round.Lines[^1].Cue) == RemarkKind.Moment;
        if (still < MinIdleTime || isThinking || round.GetLines(CueKind.Over).Any())
        {
            return [];
        }

        // One question at a time; only the deep dives always have one open.
        var isFree =
            round.Open is null || sinceLine >= ThinkingTime || (round.Dive is not null && still >= QuestionDelay);
        if ((TimeReminders.AnnounceTimeUp(round, now) ?? (isFree ? TimeReminders.FindDue(round, now) : null))
            is { } time)
        {
            return [time];
        }

        var canBegin = round.Open is null && TimeReminders.GetRemainingTime(round, now) > TimeReminders.WrapUpDuration;
        var offer = canBegin && still >= QuestionDelay ? RoundAgenda.OfferRun(round) : [];
        return (canBegin ? StartNewTopic(round, now, still) : null) ?? (offer is [] ? Nudge(round, still) : offer);
    }

    private static NewMockEvent[]? StartNewTopic(Round round, TimeSpan now, TimeSpan still)
    {
        if (still >= StageChangeDelay
            && round.Stage == round.DiveStage
            && now >= TimeReminders.GetStageEnd(round, round.DiveStage))
        {
            return RoundAgenda.BeginStage(round, round.LastStage);
        }

        if (still < QuestionDelay)
        {
            return null;
        }

        if (FailedRuns.FindDueQuestion(round) is { } question)
        {
            return [question];
        }

        if (Curveballs.Close(round) is [_, ..] closing)
        {
            return closing;
        }

        return AskAboutWork(round, now, still);
    }

    private static NewMockEvent[]? AskAboutWork(Round round, TimeSpan now, TimeSpan still)
    {
        var isRested = round.GetLines(CueKind.Board, CueKind.EmptyBoard, CueKind.Curveball)
            .All(line => now - line.At >= QuestionInterval);
        if (StatementResponder.ChallengeEstimate(round, new Utterance(round.Estimates)) is { } doubt)
        {
            return doubt;
        }

        if (!isRested || round.Stage < round.DesignStage)
        {
            return null;
        }

        if (round.Stage == round.LastStage)
        {
            return Curveballs.Throw(round);
        }

        return AskAboutBoard(round, now, still) is { } remark ? [remark] : null;
    }

    private static NewMockEvent? AskAboutBoard(Round round, TimeSpan now, TimeSpan still)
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
        var isSilent = still >= UnexplainedBoardDelay || round.Lines[^1].Cue?.Move == CueKind.Quiet;
        return isExplained || isSilent ? BoardRules.Ask(round) : null;
    }

    /// <summary>Prompts a silent candidate once per silence, without repeating a phrasing.</summary>
    private static NewMockEvent[] Nudge(Round round, TimeSpan still)
    {
        var wasNudged = round.Lines.Reverse().TakeWhile(line => !line.IsCandidates)
            .Any(line => line.Cue!.Move == CueKind.Quiet);
        var words = Nudges.ElementAtOrDefault(round.GetLines(CueKind.Quiet).Count());
        return still >= NudgeDelay && !wasNudged && words is not null && !round.GetLines(CueKind.Remedy).Any()
            ? [new Cue(CueKind.Quiet).Say(words)]
            : [];
    }
}
