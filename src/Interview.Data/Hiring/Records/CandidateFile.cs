using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Records;

/// <summary>An export of a team's data about a candidate, limited to what the reader may see.</summary>
/// <param name="Team">The name of the team.</param>
/// <param name="Number">The candidate's number.</param>
/// <param name="Name">The name, or null if the candidate deleted their data.</param>
/// <param name="Email">The email address, or null if the candidate deleted their data.</param>
/// <param name="ExternalId">The candidate's ID in the team's own system, if any.</param>
/// <param name="ExtraMinutes">The extra time added to the time limit.</param>
public sealed record CandidateFile(
    string Team, AssessmentTerms Terms, int Number, string? Name, string? Email, string? ExternalId, int ExtraMinutes)
{
    /// <summary>The attempt's timing, or null until it ends.</summary>
    public AttemptTime? Time { get; init; }

    /// <summary>The earned and maximum points, or null if they're withheld.</summary>
    public (double Points, double Highest)? Score { get; init; }

    /// <summary>Whether every answer has all of its required grades.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Whether grades, notes, and decisions are withheld until the team sends its decision.</summary>
    public bool AwaitsDecision { get; init; }

    /// <summary>The candidate's answers, in order.</summary>
    public ImmutableArray<CandidateFileAnswer> Answers { get; init; } = [];

    /// <summary>The reviewers' comments on the whole attempt.</summary>
    public ImmutableArray<string> Comments { get; init; } = [];

    /// <summary>The notes on each frozen interview, the oldest first; may be empty.</summary>
    public ImmutableArray<string> Interviews { get; init; } = [];

    /// <summary>What was typed and drawn in each frozen interview, the oldest first.</summary>
    public IReadOnlyList<CandidateFileWork> FrozenInterviews { get; init; } = [];

    /// <summary>The interviews with a question set, and their scorecards and decisions.</summary>
    public IReadOnlyList<CandidateFileInterview> LiveInterviews { get; init; } = [];

    /// <summary>What the candidate drew in those interviews, by interview ID.</summary>
    public IReadOnlyDictionary<Guid, string> Boards { get; init; } = ImmutableDictionary<Guid, string>.Empty;

    /// <summary>The same person's other records. A candidate's own download has none.</summary>
    public ImmutableArray<CandidateFile> OtherRecords { get; init; } = [];

    /// <summary>Whether the candidate was interviewed without a test.</summary>
    public bool IsInterviewOnly { get; init; }

    /// <summary>The other events recorded during the attempt, in order.</summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    /// <summary>The decisions, the oldest first. The candidate's copy doesn't say who made them.</summary>
    public ImmutableArray<DecisionEntry> Decisions { get; init; } = [];

    /// <summary>The time and text of the decision message sent to the candidate, if any.</summary>
    public (DateTimeOffset At, string? Text)? Message { get; init; }

    /// <summary>When the candidate requested deletion of their data, or null if they haven't.</summary>
    public DateTimeOffset? DeletionAskedAt { get; init; }

    /// <summary>The recipients of the candidate's data.</summary>
    public FileRecipients Recipients { get; init; } = new(0, [], []);
}

/// <summary>An answer in a candidate's file.</summary>
/// <param name="Title">The question's title.</param>
/// <param name="Answer">The answer as plain text, or null if unanswered.</param>
/// <param name="SavedAt">When it was last saved, or null.</param>
/// <param name="Took">How long the candidate looked at the question.</param>
public sealed record CandidateFileAnswer(string Title, string? Answer, DateTimeOffset? SavedAt, TimeSpan Took)
{
    /// <summary>Typed text that doesn't count as the answer, if any.</summary>
    public string? Uncounted { get; init; }

    /// <summary>The question's text and correct answer, or null if they're withheld.</summary>
    public (string Text, string Key)? Question { get; init; }

    /// <summary>The earned and maximum points, or null if ungraded or withheld.</summary>
    public (double Points, double Highest)? Score { get; init; }

    /// <summary>Whether the team excluded the question from scoring.</summary>
    public bool IsLeftOut { get; init; }

    /// <summary>Each reviewer's grade, without their names.</summary>
    public ImmutableArray<CandidateFileGrade> Grades { get; init; } = [];
}

/// <summary>A reviewer's grade in a candidate's data export.</summary>
/// <param name="Found">The number of rubric points met.</param>
/// <param name="MaxPoints">The total number of rubric points.</param>
/// <param name="Points">The text of each rubric point met; empty if the question is withheld.</param>
/// <param name="Comment">The reviewer's comment, if any.</param>
public sealed record CandidateFileGrade(int Found, int MaxPoints, ImmutableArray<string> Points, string? Comment);

/// <summary>The audience of a candidate's data export.</summary>
public enum FileCopy
{
    /// <summary>The team's copy, which includes everything.</summary>
    Team,

    /// <summary>The candidate's copy, which omits members' names and the questions still in use.</summary>
    Candidate,
}
