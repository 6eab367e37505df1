using Interview.Mocks.Listening;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Moves a round from stage to stage, and picks the open points that the interviewer asks about along the way.
/// </summary>
public static class RoundAgenda
{
    private const int MidLevelDiveCount = 2;

    /// <summary>The events that start the round at its first stage.</summary>
    public static NewMockEvent[] StartEvents =>
    [
        new(MockRole.Interviewer, MockEventKind.Started, MockSession.GradingVersion),
        new(MockRole.Interviewer, MockEventKind.Stage, "0"),
    ];

    public static NewMockEvent[] BeginStage(int stage) => [new(MockRole.Interviewer, MockEventKind.Stage, $"{stage}")];

    /// <summary>The deep dives at the candidate's level.</summary>
    public static IEnumerable<int> ListDives(Round round) => Enumerable.Range(0, round.Script.Dives.Length)
        .Take(round.Session.Level == InterviewLevel.Mid ? MidLevelDiveCount : int.MaxValue);

    public static NewMockEvent Ask(int stage, int number) =>
        new(MockRole.Interviewer, MockEventKind.Asked, $"{new MockPlace(stage, number)}");

    /// <summary>The open points of the stage, or of the dive, that may still be asked about at this level.</summary>
    internal static IEnumerable<RubricPoint> ListOpenPoints(Round round)
    {
        var asked = round.GetLines(CueKind.Point).ToList();
        var maxQuestions = round.Session.Level switch
        {
            InterviewLevel.Mid => 2,
            InterviewLevel.Staff when round.Stage < round.DiveStage => 0,
            _ => 1,
        };
        if (asked.Count(line => line.Stage == round.Stage && line.Dive == round.Dive) >= maxQuestions)
        {
            return [];
        }

        var messages = round.Lines.Where(line => line.IsCandidates).Select(line => line.Words);
        var listener = new AnswerListener(round.Bank, string.Join('\n', messages));
        return
            from point in round.Script.Points
            where point.Stage == round.Stage && point.Dive == round.Dive
            where point.Ask is not null && !WasAsked(point)
            where !IsCovered(round, listener, point)
            select point;

        bool WasAsked(RubricPoint point) =>
            asked.Exists(line => line.Cue!.About == $"{MockPlace.Of(point)}");
    }

    /// <summary>Whether a point's question has been answered, or the candidate has typed the point.</summary>
    private static bool IsCovered(Round round, AnswerListener listener, RubricPoint point)
    {
        var answered = round.GetLines(CueKind.Answer).SelectMany(line => line.Cue!.Subjects);
        return answered.Intersect(point.Intents, StringComparer.Ordinal).Any() || listener.Detects(round.Mock, point);
    }
}
