using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Assessing;

/// <summary>The details shown to a candidate who opens an assessment link.</summary>
/// <param name="Candidate">The candidate's ID, or null for the public link.</param>
/// <param name="TeamName">The name of the team.</param>
/// <param name="Minutes">The time limit, including this candidate's extra time.</param>
/// <param name="Questions">The number of questions.</param>
public sealed record AssessmentOffer(
    Guid? Candidate, string TeamName, AssessmentTerms Terms, int Minutes, int Questions, AttemptState State)
{
    /// <summary>The invitee, or null for the public link or if they deleted their data.</summary>
    public NewCandidate? Person { get; init; }

    /// <summary>The time that the candidate gets if they continue, or null unless the attempt is reopened.</summary>
    public int? ReopenedMinutes { get; init; }

    /// <summary>The deadline to start the assessment.</summary>
    public DateTimeOffset Deadline { get; init; }

    /// <summary>The kinds of question that the candidate may get.</summary>
    public IReadOnlyList<string> Kinds { get; init; } = [];

    /// <summary>When the candidate asked the team to delete their data, or null.</summary>
    public DateTimeOffset? DeletionAskedAt { get; init; }

    /// <summary>The decision message sent to the candidate, if any.</summary>
    public DecisionNotice? Decision { get; init; }

    /// <summary>The messages about the interviews that followed the test, newest first.</summary>
    public IReadOnlyList<DecisionNotice> InterviewDecisions { get; init; } = [];
}

/// <summary>The status of an assessment attempt, as seen from one browser.</summary>
public enum AttemptState
{
    /// <summary>The attempt can be started.</summary>
    Ready,

    /// <summary>The assessment isn't open yet, or the deadline to start has passed.</summary>
    Shut,

    /// <summary>The attempt is running in this browser.</summary>
    Here,

    /// <summary>The attempt is running in another browser, and can be moved to this one.</summary>
    Elsewhere,

    /// <summary>The attempt was submitted or ran out of time.</summary>
    Over,

    /// <summary>The attempt ended, but the team has allowed the candidate to continue.</summary>
    Reopened,

    /// <summary>The candidate deleted their data on this site, so it can't be started or continued.</summary>
    Withdrawn,
}

/// <summary>A running attempt: its answers go through <see cref="Sessions.QuizSessions"/>.</summary>
/// <param name="Learner">The learner to whom the answers belong.</param>
public sealed record Seat(Guid Learner, Guid Session);

/// <summary>The clock of an attempt.</summary>
/// <param name="Deadline">When the time runs out.</param>
/// <param name="LastChange">The latest outage, extension, or reopening, if any.</param>
public sealed record AttemptClock(DateTimeOffset? Deadline, Evidence? LastChange);
