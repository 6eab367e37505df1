using Interview.Data.Teams.Leaks;
using Interview.Data.Teams.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>An issue that a team should resolve before making decisions based on scores.</summary>
/// <param name="Title">What to do.</param>
/// <param name="Reason">Why the issue matters.</param>
/// <param name="Page">The path of the page that resolves it, relative to the assessment's URL.</param>
public sealed record ScoringIssue(string Title, string Reason, string Page)
{
    /// <summary>Above this count, questions are combined into one issue.</summary>
    private const int MaxSeparateQuestions = 3;

    /// <summary>Lists all of an assessment's issues, starting with the viewer's own work.</summary>
    internal static IEnumerable<ScoringIssue> List(
        AssessmentOverview overview, IReadOnlyDictionary<string, Exposure> seen)
    {
        var questions = overview.Statistics.Items
            .OrderBy(item => item is { CommonMistake: null, Misscored: 0 }
                && seen.GetValueOrDefault(item.Question.Id)?.Leak is null)
            .Select(item => FindForItem(item, seen.GetValueOrDefault(item.Question.Id)))
            .OfType<ScoringIssue>()
            .ToList();
        var more = questions.Count - MaxSeparateQuestions;
        return
        [
            .. ListGradingIssues(overview),
            .. questions.Take(MaxSeparateQuestions),
            .. more > 0
                ? [new($"Look at {PluralText.Format(more, "more question", "more questions")}", "", "/questions")]
                : Array.Empty<ScoringIssue>(),
        ];
    }

    private static ScoringIssue? FindForItem(ItemReport item, Exposure? exposure)
    {
        var title = $"“{item.Question.Title}”";
        var page = $"/questions#{item.ContentHash}";
        return item switch
        {
            { Correction.IsLeftOut: true } => null,
            { Misscored: > 0 } => new(
                $"Review the scores of {title}",
                $"{MisscoredText.Describe(item)} No score changes until an owner or a curator agrees.",
                page),
            _ when exposure?.Leak is { } leak => new($"{title} may have leaked", ExposureText.Describe(leak), page),
            { CommonMistake: not null } =>
                new($"Check the answer key for {title}", "Your strongest candidates agree on another answer.", page),
            _ => ItemConcern.Describe(item) is { } concern ? new($"Look at {title}", concern, page) : null,
        };
    }

    private static IEnumerable<ScoringIssue> ListGradingIssues(AssessmentOverview overview)
    {
        var isForReader = overview.Waiting > 0 && (overview.Marks || overview.HasSingleGrader);
        if (isForReader)
        {
            yield return new(
                $"Grade {PluralText.Format(overview.Waiting, "answer", "answers")}",
                overview.Marks
                    ? "Until then, you don't see what others gave these candidates."
                    : "Those candidates' scores aren't final yet.",
                "/mark");
        }
        else if (overview.Unfinished - overview.Disputed is > 0 and var unmarked)
        {
            yield return new(
                $"{PluralText.Format(unmarked, "answer needs", "answers need")} grading",
                "Those candidates' scores aren't final yet.",
                "/marking");
        }

        if (overview.Disputed > 0 && !isForReader)
        {
            yield return new(
                $"Ask a third reviewer about {PluralText.Format(overview.Disputed, "answer", "answers")}",
                "Two reviewers differ by half the points or more.",
                "/marking");
        }
    }
}
