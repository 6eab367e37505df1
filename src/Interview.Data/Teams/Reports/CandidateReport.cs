using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Lines;
using Interview.Practice;

namespace Interview.Data.Teams.Reports;

/// <summary>What a team sees of an attempt that is over.</summary>
/// <param name="Candidate">The candidate, as in the ranking.</param>
/// <param name="Items">The questions with their answers, in order.</param>
/// <param name="Topics">The scores by the slug of the topic.</param>
/// <param name="Levels">The scores by level.</param>
/// <param name="Evidence">What else was recorded, in order.</param>
/// <param name="CanMark">Whether an answer waits for the reader, who is one of those who mark.</param>
/// <param name="Reviews">How members marked the answers; empty before somebody who still can.</param>
public sealed record CandidateReport(
    RankedCandidate Candidate,
    ImmutableArray<PaperItem> Items,
    ImmutableArray<(string Topic, Tally Tally)> Topics,
    ImmutableArray<(int Level, Tally Tally)> Levels,
    ImmutableArray<Evidence> Evidence,
    bool CanMark,
    ImmutableArray<Review> Reviews)
{
    /// <summary>The line, and how sure the score is.</summary>
    public required ScoreScale Scale { get; init; }
}

/// <summary>Something that happened during an attempt, apart from answers.</summary>
/// <param name="At">When.</param>
/// <param name="Kind">What.</param>
/// <param name="Size">The amount that the kind defines, or 0.</param>
public sealed record Evidence(DateTimeOffset At, EvidenceKind Kind, int Size)
{
    /// <summary>The kinds of event that add time to an attempt.</summary>
    public static IReadOnlyList<EvidenceKind> ClockChanges { get; } =
        [EvidenceKind.Outage, EvidenceKind.Extended, EvidenceKind.Reopened];
}

/// <summary>How a member marked a candidate's answers.</summary>
/// <param name="By">The address of the member; null where the account is gone.</param>
/// <param name="Marks">The marks; empty for a member who only wanted to read.</param>
/// <param name="Comment">What the member says; may be empty.</param>
public sealed record Review(string? By, ImmutableArray<ReviewMark> Marks, string Comment);
