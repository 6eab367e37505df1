using System.Collections.Immutable;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Practice;
using Interview.Practice.Scoring;

namespace Interview.Data.Hiring.Assessing;

/// <summary>A finished attempt at an assessment.</summary>
/// <remarks>It's immutable, so whatever depends on this attempt alone is computed once.</remarks>
internal sealed class GradedAttempt(AttemptMetadata metadata, ImmutableArray<AttemptItem> items)
{
    /// <summary>The attempt's candidate, timing, and reviews.</summary>
    public AttemptMetadata Metadata { get; } = metadata;

    /// <summary>The questions and answers, in order.</summary>
    public ImmutableArray<AttemptItem> Items { get; } = items;

    public Guid Session => Metadata.Session;

    /// <summary>The candidate, or null if deleted.</summary>
    public CandidateRow? Candidate => Metadata.Candidate;

    /// <summary>Whether this is a colleague's trial attempt.</summary>
    public bool IsTrial { get; } = metadata.Candidate?.IsColleague == true;

    public CandidateScore Score { get; } = SumScores(items);

    /// <summary>The total points earned on graded answers.</summary>
    public double Points => Score.Points;

    /// <summary>The maximum points available on graded answers.</summary>
    public double MaxPoints => Score.MaxPoints;

    /// <summary>Whether every answer has at least a provisional score.</summary>
    public bool IsScored { get; } = items.All(item => item.Score is not null);

    /// <summary>Whether every answer has all of its required grades.</summary>
    public bool IsFinal { get; } = items.All(item => item is { Score: not null, GradesMissing: 0 });

    /// <summary>Whether any answer needs another grade.</summary>
    public bool AwaitsGrades { get; } = items.Any(item => item.GradesMissing > 0);

    /// <summary>The candidate's result, before it's compared with others or anything is hidden.</summary>
    public RankedCandidate Summary => field ??= AttemptScores.Summarize(this);

    public SlotScores SlotScores => field ??= new SlotScores(this);

    public AnswerFigures[] Answers => field ??= AnswerFigures.List(Items);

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
    public GradedAttempt Unreviewed => field ??= new GradedAttempt(
        Metadata, [.. Items.Select(item => item.TakesGrades ? item with { Score = null } : item)]);

    public static CandidateScore SumScores(IEnumerable<AttemptItem> items) =>
        CandidateScore.Sum(items.Select(item => (item.Score, item.Points)));

    /// <summary>Returns the answers that need a grade and that the member can still grade.</summary>
    public IEnumerable<AttemptItem> ListAwaitingGrade(Guid member) => Items.Where(item => item.GradesMissing > 0
        && item.FindGradeBy(member) is null
        && !HasOptedOut(member));

    /// <summary>A review without grades means that the member chose not to grade this attempt.</summary>
    private bool HasOptedOut(Guid member) =>
        Metadata.Reviews.Any(review => review.Reviewer == member && review.Grades.IsEmpty);
}
