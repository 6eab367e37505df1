using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Practice;

namespace Interview.Data.Teams.Assessing;

/// <summary>A finished attempt at an assessment.</summary>
/// <param name="Metadata">The attempt's candidate, timing, and reviews.</param>
/// <param name="Items">The questions and answers, in order.</param>
internal sealed record GradedAttempt(AttemptMetadata Metadata, ImmutableArray<AttemptItem> Items)
{
    public Guid Session => Metadata.Session;

    /// <summary>The candidate, or null if deleted.</summary>
    public CandidateRow? Candidate => Metadata.Candidate;

    /// <summary>Whether this is a colleague's trial attempt.</summary>
    public bool IsTrial => Candidate?.IsColleague == true;

    /// <summary>The total points earned on graded answers.</summary>
    public double Points => Items.Sum(item => (item.Score ?? 0) * item.Points);

    /// <summary>The maximum points available on graded answers.</summary>
    public double MaxPoints => Items.Sum(item => item.Score is null ? 0 : item.Points);

    /// <summary>Whether every answer has at least a provisional score.</summary>
    public bool IsScored => Items.All(item => item.Score is not null);

    /// <summary>Whether every answer has all of its required grades.</summary>
    public bool IsFinal => Items.All(item => item is { Score: not null, MarksMissing: 0 });

    /// <summary>The score scaled to the number of graded answers, used to estimate its margin of error.</summary>
    public Tally Tally
    {
        get
        {
            var count = Items.Count(item => item is { Score: not null, IsLeftOut: false });
            return new Tally(count, MaxPoints > 0 ? count * Points / MaxPoints : 0);
        }
    }

    /// <summary>A copy without reviewers' scores, for a member who still has to grade the answers.</summary>
    public GradedAttempt Unreviewed => this with
    {
        Items = [.. Items.Select(item => item.TakesMarks ? item with { Score = null } : item)],
    };

    /// <summary>Returns the answers that need a grade and that the member can still grade.</summary>
    public IEnumerable<AttemptItem> ListAwaitingGrade(Guid member) => Items.Where(item => item.MarksMissing > 0
        && item.FindGradeBy(member) is null
        && !HasOptedOut(member));

    /// <summary>A review without grades means that the member chose not to grade this attempt.</summary>
    private bool HasOptedOut(Guid member) =>
        Metadata.Reviews.Any(review => review.Reviewer == member && review.Marks.IsEmpty);
}
