using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Reports;
using Interview.Practice.Hiring;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Teams.Marking;

/// <summary>Scores an answer from reviewers' grades. Candidates' self-assessments don't count.</summary>
internal static class ReviewScoring
{
    /// <summary>
    /// Returns the answer with its grades, the resulting score, and the number of grades it still needs.
    /// </summary>
    public static AttemptItem ApplyGrades(AttemptItem item, AttemptMetadata sitting, bool hasOneReviewer)
    {
        if (item is { Question: not OpenQuestion, Verdict: not Judge.Verdict.Unknown })
        {
            return item;
        }

        ImmutableArray<ReviewerGrade> marks =
        [
            .. sitting.Reviews
                .SelectMany(review => review.Marks, (review, mark) => new ReviewerGrade(review.Reviewer, mark))
                .Where(given => given.Mark.Place == item.Place),
        ];
        var found = marks.Select(given => (IReadOnlyCollection<int>)given.Mark.Found).ToList();
        var points = item.Rubric.Length;

        // One grade is enough for code, and for candidates whom the team has already decided on.
        var isSingle = hasOneReviewer
            || item.Question is not OpenQuestion
            || sitting.Candidate is not { Decision: Decision.Open };
        var needed = isSingle ? 1
            : found is [var first, var other] && DoubleGrading.NeedThird(first, other, points) ? 3
            : 2;
        return item with
        {
            Marks = marks,
            MarksMissing = item.TakesMarks ? Math.Max(0, needed - marks.Length) : 0,
            Score = marks.IsEmpty ? item.Response is null ? item.Score : null
                : marks.Any(given => given.Mark.IsThird) ? DoubleGrading.Majority(found, points)
                : DoubleGrading.Mean(found, points),
        };
    }
}
