using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Practice.Hiring;
using Interview.Questions;

namespace Interview.Data.Hiring.Grading;

/// <summary>An assessment's graders, their progress, and their rate of agreement.</summary>
/// <param name="HasOneReviewer">Whether each answer needs one grade instead of two.</param>
/// <param name="Members">The members who are eligible to grade.</param>
/// <param name="Questions">The questions with answers to grade, in set order.</param>
public sealed record GradingReport(
    bool HasOneReviewer, ImmutableArray<GraderProgress> Members, ImmutableArray<QuestionGrading> Questions)
{
    /// <summary>The number of answers graded by two reviewers.</summary>
    public int Compared => Questions.Sum(question => question.Compared);

    /// <summary>The total number of rubric points in the double-graded answers.</summary>
    public int Points => Questions.Sum(question => question.Compared * question.Points.Length);

    /// <summary>The number of rubric points on which both reviewers agree.</summary>
    public int Agreed => Points - Questions.SelectMany(question => question.Points).Sum(point => point.Differences);

    /// <summary>Whether agreement is high enough that one reviewer per answer would suffice.</summary>
    public bool IsOneEnough => DoubleGrading.IsOneEnough(Compared, Agreed, Points);
}

/// <summary>A member who is eligible to grade, and their progress.</summary>
/// <param name="IsGrader">Whether the member is a grader for this assessment.</param>
/// <param name="Graded">The number of answers that the member has graded.</param>
/// <param name="Waiting">The number of answers that the member could grade now.</param>
/// <param name="Lead">The average number of rubric points awarded above the other reviewer, or null if unknown.</param>
public sealed record GraderProgress(Guid Id, string? Email, bool IsGrader, int Graded, int Waiting, double? Lead);

/// <summary>The grading progress and reviewer agreement for one question.</summary>
/// <param name="Title">The question's title.</param>
/// <param name="Answers">The number of manually graded answers.</param>
/// <param name="Unfinished">The number of answers that need another grade.</param>
/// <param name="Disputed">The number of answers that need a third reviewer.</param>
/// <param name="Compared">The number of answers graded by two reviewers.</param>
/// <param name="Points">
/// Each rubric point, with the number of answers on which the two reviewers disagreed about it.
/// </param>
public sealed record QuestionGrading(
    string Title,
    int Answers,
    int Unfinished,
    int Disputed,
    int Compared,
    ImmutableArray<(RichText Text, int Differences)> Points)
{
    internal static QuestionGrading Of(List<AttemptItem> answers, List<(ReviewerGrade One, ReviewerGrade Other)> pairs)
    {
        var differences = pairs
            .SelectMany(pair => DoubleGrading.Differences(pair.One.Grade.Found, pair.Other.Grade.Found))
            .CountBy(point => point).ToDictionary();
        return new QuestionGrading(
            answers[0].Question.Title,
            answers.Count,
            answers.Count(item => item.GradesMissing > 0),
            answers.Count(item => item.NeedsThird),
            pairs.Count,
            [.. answers[0].Rubric.Select((text, point) => (text, differences.GetValueOrDefault(point)))]);
    }
}
