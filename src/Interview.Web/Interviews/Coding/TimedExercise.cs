using System.Collections.Immutable;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Interviews.Coding;

/// <summary>A timed exercise from one participant's point of view.</summary>
/// <param name="Session">The session and its events.</param>
/// <param name="Exercise">The coding exercise.</param>
public sealed record TimedExercise(MockSession Session, CodeQuestion Exercise)
{
    /// <summary>What a learner's pages call a timed exercise.</summary>
    internal const string Label = "Timed exercise";

    /// <summary>The index of the follow-up stage, which comes after coding.</summary>
    internal const int FollowUpStage = 1;

    private const int CodingStage = 0;

    /// <summary>The events that are attempts, in order.</summary>
    public ImmutableArray<CodeJudged> Attempts { get; } = [.. Session.Events.OfType<CodeJudged>()];

    /// <summary>The first attempt that passed the judge, or null.</summary>
    public CodeJudged? PassingAttempt =>
        Attempts.FirstOrDefault(judged => judged.Attempt.Verdict == AttemptVerdict.Holds);

    /// <summary>How many hints were given.</summary>
    public int Hints => Session.Events.OfType<PromptAnswered>().Count();

    /// <summary>Whether the session is in its coding stage.</summary>
    public bool IsCoding => Session is { IsStarted: true, IsEnded: false, Stage: CodingStage };

    /// <summary>Whether this participant controls the session: the interviewer, or a solo candidate.</summary>
    public bool Leads => Session.IsAlone || Session.Role == MockRole.Interviewer;

    /// <summary>The session's title, which hides the task from the candidate until the clock starts.</summary>
    public string Title => Session.KnowsTask ? Exercise.Title : Label;

    /// <summary>Returns a session's timed exercise, or null if it's another kind of interview.</summary>
    internal static TimedExercise? Of(MockSession? session, QuestionBank bank)
    {
        if (session is null)
        {
            return null;
        }

        var exercise = bank.FindExercise(session);
        return exercise is null ? null : new TimedExercise(session, exercise);
    }

    /// <summary>The time on the session's clock when an event occurred.</summary>
    internal TimeSpan GetElapsedTime(MockEvent mockEvent)
    {
        var earlier = Session with { Events = [.. Session.Events.TakeWhile(before => before != mockEvent)] };
        return MockTimes.Compute(earlier, mockEvent.At).Total;
    }

    /// <summary>Formats the time, such as <c>12:05</c>, and says if it was over the limit.</summary>
    internal string FormatElapsedTime(MockEvent mockEvent)
    {
        var time = GetElapsedTime(mockEvent);
        var text = TimeText.FormatClock(time);
        return time.TotalMinutes > Session.Minutes ? $"{text}, over time" : text;
    }

    /// <summary>The events for a timed exercise's button. Empty if the click came too late.</summary>
    internal IEnumerable<MockEvent> CreateEvents(string? act, string words) => act switch
    {
        "say" => [new MessageSent(Session.Role, words)],
        "hint" when Hints < Exercise.Hints.Length && IsCoding =>
            [new PromptAnswered(new MockPlace(CodingStage, Hints))],
        "next" when IsCoding => [new StageStarted(FollowUpStage)],
        _ => [],
    };
}
