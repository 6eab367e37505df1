using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Practice;

namespace Interview.Data.Hiring.Reports;

/// <summary>A team's report on a candidate's finished attempt.</summary>
/// <param name="Candidate">The candidate, as in the ranking.</param>
/// <param name="Items">The questions with their answers, in order.</param>
/// <param name="Topics">The scores by the slug of the topic.</param>
/// <param name="Levels">The scores by level.</param>
/// <param name="Evidence">The other events recorded during the attempt, in order.</param>
/// <param name="CanGrade">Whether the current user is a grader with answers left to grade in this attempt.</param>
/// <param name="Reviews">The members' reviews; empty while the current user still has answers to grade.</param>
public sealed record CandidateReport(
    RankedCandidate Candidate,
    ImmutableArray<AttemptItem> Items,
    ImmutableArray<(string Topic, Tally Tally)> Topics,
    ImmutableArray<(int Level, Tally Tally)> Levels,
    ImmutableArray<Evidence> Evidence,
    bool CanGrade,
    ImmutableArray<Review> Reviews)
{
    /// <summary>The passing score and margin of error.</summary>
    public required ScoreScale Scale { get; init; }
}

/// <summary>An event during a candidate's attempt, other than an answer.</summary>
/// <param name="Size">A quantity whose meaning depends on the kind of event, or 0.</param>
public sealed record Evidence(DateTimeOffset At, EvidenceKind Kind, int Size)
{
    /// <summary>The kinds of event that add time to an attempt.</summary>
    public static IReadOnlyList<EvidenceKind> ClockChanges { get; } =
        [EvidenceKind.Outage, EvidenceKind.Extended, EvidenceKind.Reopened];
}

/// <summary>A member's grades and comment for a candidate's attempt.</summary>
/// <param name="By">The member's email address, or null if the account was deleted.</param>
/// <param name="Grades">The grades; empty if the member chose only to read.</param>
/// <param name="Comment">The member's comment; may be empty.</param>
public sealed record Review(string? By, ImmutableArray<RubricGrade> Grades, string Comment);
