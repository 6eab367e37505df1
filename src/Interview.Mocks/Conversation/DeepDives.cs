using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Conducts deep dives, adapting their depth to the candidate's level and answers.</summary>
internal static class DeepDives
{
    private const int MidLevelDiveCount = 2;

    /// <summary>A shorter answer gets the easier question, if the dive has no points to ask about.</summary>
    private const int MinFullAnswerWords = 12;

    public static IEnumerable<int> ListForLevel(Round round) => Enumerable.Range(0, round.Script.Dives.Length)
        .Take(round.Session.Level == InterviewLevel.Mid ? MidLevelDiveCount : int.MaxValue);

    /// <summary>The remaining dives at the candidate's level.</summary>
    public static IEnumerable<int> ListRemaining(Round round) =>
        ListForLevel(round).Where(dive => !round.HasCue(new Cue(CueKind.Dive, dive)));

    /// <summary>Starts the next dive, or a curveball if the dives are done or out of time.</summary>
    public static NewMockEvent[] StartNext(Round round)
    {
        if (FailedRuns.FindDueQuestion(round) is { } question)
        {
            return [question];
        }

        if (ListRemaining(round).Any() && !IsOutOfTime(round))
        {
            return [RoundAgenda.Ask(round.DiveStage, ListRemaining(round).First())];
        }

        if (round.GetLines(CueKind.Curveball).Any())
        {
            return [];
        }

        return Curveballs.Throw(round);
    }

    /// <summary>Asks a dive's harder question if that's still due, and otherwise starts what comes next.</summary>
    public static NewMockEvent[] MoveOn(Round round, int dive) =>
        AskHarderQuestion(round, dive) is { } harder ? [harder] : StartNext(round);

    public static NewMockEvent? AskEasierQuestion(Round round, int dive) =>
        SayOnce(round, new Cue(CueKind.Easier, dive), round.Script.Dives[dive].Easier);

    /// <summary>Replies to an answer with a follow-up question, or with an acknowledgment and the next dive.</summary>
    public static NewMockEvent[] ReplyTo(Round round, int dive, Utterance message)
    {
        if (AskFollowUp(round, dive, message) is { } followUp)
        {
            return [followUp];
        }

        return [new Cue(CueKind.GoOn).Say("OK."), .. StartNext(round)];
    }

    /// <summary>Continues without an acknowledgment, when the interviewer has already said something else.</summary>
    public static NewMockEvent[] Continue(Round round, int dive, Utterance message) =>
        AskFollowUp(round, dive, message) is { } followUp ? [followUp] : StartNext(round);

    private static NewMockEvent? AskFollowUp(Round round, int dive, Utterance message)
    {
        if (IsOutOfTime(round))
        {
            return null;
        }

        if (round.HasCue(new Cue(CueKind.Harder, dive)))
        {
            return AskAboutCost(round, dive, message);
        }

        var isShort = round.Open?.Cue!.Move == CueKind.Dive && message.Length < MinFullAnswerWords
            && round.Script.Points.All(point => point.Dive != dive);
        var followUp = isShort ? AskEasierQuestion(round, dive) : RoundAgenda.AskAboutOpenPoint(round, CueKind.Point);
        return followUp ?? AskHarderQuestion(round, dive);
    }

    private static NewMockEvent? AskAboutCost(Round round, int dive, Utterance message)
    {
        // A short answer proposes nothing that could have a cost.
        var hasProposal = message.Length >= MinFullAnswerWords;
        if (round.Session.Level != InterviewLevel.Staff || !hasProposal)
        {
            return null;
        }

        var question = round.PickLeastUsed(
            "What does that cost, and who runs it?",
            "Who gets paged for that, and what's the bill?",
            "What does it take to keep that running?");
        return SayOnce(round, new Cue(CueKind.Cost, dive), question);
    }

    private static NewMockEvent? AskHarderQuestion(Round round, int dive)
    {
        if (round.Session.Level == InterviewLevel.Mid || IsOutOfTime(round))
        {
            return null;
        }

        return SayOnce(round, new Cue(CueKind.Harder, dive), round.Script.Dives[dive].Harder);
    }

    private static bool IsOutOfTime(Round round) => round.HasCue(new Cue(CueKind.Time, round.DiveStage));

    private static NewMockEvent? SayOnce(Round round, Cue cue, string? words) =>
        words is null || round.HasCue(cue) ? null : cue.Say(words);
}
