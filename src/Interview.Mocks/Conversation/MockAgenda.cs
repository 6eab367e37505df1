using Interview.Mocks.Listening;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Moves a session from stage to stage, and picks the open points that the interviewer asks about along the way.
/// </summary>
public static class MockAgenda
{
    private const int MidLevelDiveCount = 2;

    /// <summary>The events that start the session at its first stage.</summary>
    public static MockEvent[] StartEvents => [new MockStarted(), new StageStarted(0)];

    public static MockEvent[] BeginStage(int stage) => [new StageStarted(stage)];

    /// <summary>The deep dives at the candidate's level.</summary>
    public static IEnumerable<int> ListDives(MockState state) => Enumerable.Range(0, state.Script.Dives.Length)
        .Take(state.Session.Level == InterviewLevel.Mid ? MidLevelDiveCount : int.MaxValue);

    public static MockEvent Ask(int stage, int number) => new PromptAsked(new MockPlace(stage, number));

    /// <summary>The open points of the stage, or of the dive, that may still be asked about at this level.</summary>
    internal static IEnumerable<RubricPoint> ListOpenPoints(MockState state)
    {
        var asked = state.GetLines(CueKind.Point).ToList();
        var maxQuestions = state.Session.Level switch
        {
            InterviewLevel.Mid => 2,
            InterviewLevel.Staff when state.Stage < state.DiveStage => 0,
            _ => 1,
        };
        if (asked.Count(line => line.Stage == state.Stage && line.Dive == state.Dive) >= maxQuestions)
        {
            return [];
        }

        var messages = state.Lines.Where(line => line.IsCandidates).Select(line => line.Words);
        var listener = new AnswerListener(state.Bank, string.Join('\n', messages));
        return
            from point in state.Script.Points
            where point.Stage == state.Stage && point.Dive == state.Dive
            where point.Ask is not null && !WasAsked(point)
            where !IsCovered(state, listener, point)
            select point;

        bool WasAsked(RubricPoint point) =>
            asked.Exists(line => line.Cue!.About == $"{MockPlace.Of(point)}");
    }

    /// <summary>Whether a point's question has been answered, or the candidate has typed the point.</summary>
    private static bool IsCovered(MockState state, AnswerListener listener, RubricPoint point)
    {
        var answered = state.GetLines(CueKind.Answer).SelectMany(line => line.Cue!.Subjects);
        return answered.Intersect(point.Intents, StringComparer.Ordinal).Any() || listener.Detects(state.Mock, point);
    }
}
