using Interview.Data.Teams.Reports;

namespace Interview.Data.Teams.Assessing;

/// <summary>What somebody reads who opens the link to an assessment.</summary>
/// <param name="Candidate">The candidate's id; null for the link that anybody can use.</param>
/// <param name="Organization">The name of the organization.</param>
/// <param name="Terms">What the candidate agrees to.</param>
/// <param name="Minutes">The time limit, with the extra time that this person has.</param>
/// <param name="Questions">How many questions there are.</param>
/// <param name="State">How far the attempt is.</param>
public sealed record AssessmentOffer(
    Guid? Candidate, string Organization, AssessmentTerms Terms, int Minutes, int Questions, AttemptState State)
{
    /// <summary>Whose invitation it is. Null for the public link, and after they deleted their data.</summary>
    public NewCandidate? Person { get; init; }

    /// <summary>The time that the candidate gets if they continue, or null unless the attempt is reopened.</summary>
    public int? ReopenedMinutes { get; init; }

    /// <summary>When the candidate has to start by.</summary>
    public DateTimeOffset Deadline { get; init; }

    /// <summary>The kinds of question that the candidate may get.</summary>
    public IReadOnlyList<string> Kinds { get; init; } = [];

    /// <summary>When the candidate asked the organization to delete their data, or null.</summary>
    public DateTimeOffset? DeletionAskedAt { get; init; }

    /// <summary>What the organization has told the candidate about its decision, or null.</summary>
    public ToldDecision? Decision { get; init; }
}

/// <summary>A decision as its candidate reads it.</summary>
/// <param name="Message">The team's words.</param>
/// <param name="SentAt">When it sent them.</param>
public sealed record ToldDecision(string Message, DateTimeOffset SentAt);

/// <summary>How far an attempt at an assessment is.</summary>
public enum AttemptState
{
    /// <summary>It can be started.</summary>
    Ready,

    /// <summary>It can't be started at this time: the terms say when.</summary>
    Shut,

    /// <summary>It is running in this browser.</summary>
    Here,

    /// <summary>It is running in another browser, and can be moved to this one.</summary>
    Elsewhere,

    /// <summary>It was submitted, or its time is up.</summary>
    Over,

    /// <summary>It was over, and the team lets the candidate continue.</summary>
    Reopened,

    /// <summary>The candidate deleted their data on this site, so it can't be started or continued.</summary>
    Withdrawn,
}

/// <summary>A running attempt: its answers go through <see cref="Sessions.QuizSessions"/>.</summary>
/// <param name="Learner">The learner to whom the answers belong.</param>
/// <param name="Session">The session.</param>
public sealed record Seat(Guid Learner, Guid Session);

/// <summary>The clock of an attempt.</summary>
/// <param name="Deadline">When the time runs out.</param>
/// <param name="LastChange">The latest outage, extension, or reopening, if any.</param>
public sealed record AttemptClock(DateTimeOffset? Deadline, Evidence? LastChange);
