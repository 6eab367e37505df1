using System.Collections.Immutable;
using Interview.Data.Drafts;
using Interview.Questions;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>The state of a candidate's screen.</summary>
/// <param name="Elapsed">The interview's time so far, or null before it starts.</param>
public sealed record CandidateScreen(
    TimeSpan? Elapsed, int? Index = null, Question? Question = null, bool ShowsWidget = false)
{
    /// <summary>Whether the interview is over.</summary>
    public LiveInterviewStatus Status { get; init; }

    /// <summary>The question's run. Only the candidate gets it, and only while it's shown.</summary>
    public InterviewRun? Run { get; init; }

    /// <summary>Whether the shown run is played. Until then, the candidate gets only its setup.</summary>
    public bool PlaysRun { get; init; }

    /// <summary>Whether the candidate can draw.</summary>
    public bool ShowsBoard { get; init; }

    /// <summary>The drawing. The candidate gets it only while the whiteboard is shown.</summary>
    public Draft Board { get; init; } = Draft.None;

    /// <summary>The key in the candidate's link. Only a member who can run the interview gets it.</summary>
    public string? Key { get; init; }
}

/// <summary>An interviewer's change to the candidate's screen.</summary>
public sealed record ScreenChange(
    int? Index, bool ShowsWidget = false, bool RestartsClock = false, bool PlaysRun = false);

/// <summary>What a candidate is told about their live interview.</summary>
/// <param name="Interviewers">The email addresses of the panel.</param>
/// <param name="KeepUntil">When the interview is deleted.</param>
/// <param name="Contact">The email address for questions and requests, if the team has any.</param>
public sealed record LiveInterviewNotice(
    string Team, ImmutableArray<string> Interviewers, DateTimeOffset KeepUntil, string? Contact);
