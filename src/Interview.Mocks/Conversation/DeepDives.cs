using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Conducts deep dives, adapting their depth to the candidate's level and answers.</summary>
internal static class DeepDives
{
    private const int MidLevelDiveCount = 2;

    /// <summary>A shorter answer gets the easier question, unless it makes the dive's points.</summary>
    private const int MinFullAnswerWords = 12;

    /// <summary>The remaining dives at the candidate's level.</summary>
    public static IEnumerable<int> ListRemaining(Round round) => Enumerable.Range(0, round.Script.Dives.Length)
        .Take(round.Session.Level == InterviewLevel.Mid ? MidLevelDiveCount : int.MaxValue)
        .Where(dive => !round.HasCue(new Cue(CueKind.Dive, dive)));

    /// <summary>Starts the next dive, or a curveball if the dives are done or out of time.</summary>
    public static NewMockEvent[] StartNext(Round round) =>
        ListRemaining(round).Any() && !round.HasCue(new Cue(CueKind.Time, round.DiveStage))
            ? Start(round, ListRemaining(round).First())
            : round.GetLines(CueKind.Curveball).Any() ? [] : Curveballs.Throw(round);

    /// <summary>Asks a dive's first question, and says so if the candidate has already brought it up.</summary>
    public static NewMockEvent[] Start(Round round, int dive)
    {
        var question = RoundAgenda.Ask(round.DiveStage, dive);
        var wasMentioned = round.Script.Points
            .Any(point => point.Dive == dive && RuleFindings.FindEvidence(round, point) is not null);
        var introduction = round.PickLeastUsed(
            "I think you touched on this, but take me through it.", "This may repeat some of what you said.");
        return wasMentioned ? [new Cue(CueKind.Talk).Say(introduction), question] : [question];
    }

    public static NewMockEvent? AskEasierQuestion(Round round, int dive) =>
        SayOnce(round, new Cue(CueKind.Easier, dive), round.Script.Dives[dive].Easier);

    /// <summary>Replies to an answer with a follow-up question, or with an acknowledgment and the next dive.</summary>
    public static NewMockEvent[] ReplyTo(Round round, int dive, Utterance message)
    {
        if (AskFollowUp(round, dive, message) is { } further)
        {
            return [further];
        }

        return [new Cue(CueKind.GoOn).Say(RoundAgenda.AdmitUncertainty(round) ?? "OK."), .. StartNext(round)];
    }

    /// <summary>Continues without an acknowledgment, when the interviewer has already said something else.</summary>
    public static NewMockEvent[] Continue(Round round, int dive, Utterance message) =>
        AskFollowUp(round, dive, message) is { } further ? [further] : StartNext(round);

    private static NewMockEvent? AskFollowUp(Round round, int dive, Utterance message)
    {
        var level = round.Session.Level;
        if (round.HasCue(new Cue(CueKind.Time, round.DiveStage)))
        {
            return null;
        }

        if (round.HasCue(new Cue(CueKind.Harder, dive)))
        {
            var cost = round.PickLeastUsed(
                "What does that cost, and who runs it?", "Who gets paged for that, and what's the bill?",
                "What does it take to keep that running?");
            return level == InterviewLevel.Staff ? SayOnce(round, new Cue(CueKind.Cost, dive), cost) : null;
        }

        return RoundAgenda.AskAboutOpenPoint(round, CueKind.Point) ?? AdjustDifficulty(round, dive, message);
    }

    private static NewMockEvent? AdjustDifficulty(Round round, int dive, Utterance message)
    {
        if (round.GetLines(CueKind.Easier, CueKind.Point, CueKind.Flag).Any(line => line.Dive == dive))
        {
            return null;
        }

        var points = round.Script.Points.Where(point => point.Dive == dive).ToList();
        var isCovered = points.TrueForAll(point => RuleFindings.FindEvidence(round, point) is { IsHelped: false });
        if (message.Length < MinFullAnswerWords && (points.Count == 0 || !isCovered))
        {
            return AskEasierQuestion(round, dive);
        }

        return isCovered && round.Session.Level != InterviewLevel.Mid
            ? SayOnce(round, new Cue(CueKind.Harder, dive), round.Script.Dives[dive].Harder)
            : null;
    }

    private static NewMockEvent? SayOnce(Round round, Cue cue, string? words) =>
        words is null || round.HasCue(cue) ? null : cue.Say(words);
}
