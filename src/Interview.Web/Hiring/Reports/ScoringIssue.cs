using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Reports;

/// <summary>An issue that a team should resolve before making decisions based on scores.</summary>
/// <param name="Title">What to do.</param>
/// <param name="Reason">Why the issue matters.</param>
/// <param name="Page">The path of the page that resolves it, relative to the assessment's URL.</param>
public sealed record ScoringIssue(string Title, string Reason, string Page)
{
    /// <summary>How many questions get an issue of their own. The rest are combined into one issue.</summary>
    private const int MaxSeparateQuestions = 3;

    /// <summary>Lists all of an assessment's issues, starting with grading.</summary>
    internal static IEnumerable<ScoringIssue> List(
        AssessmentOverview overview, IReadOnlyDictionary<string, Exposure> exposures)
    {
        var questionIssues = overview.Statistics.Items
            .OrderByDescending(item => IsSerious(item, exposures.GetValueOrDefault(item.Question.Id)))
            .Select(item => FindForItem(item, exposures.GetValueOrDefault(item.Question.Id)))
            .OfType<ScoringIssue>()
            .ToList();
        List<ScoringIssue> issues = [.. ListGradingIssues(overview), .. questionIssues.Take(MaxSeparateQuestions)];
        var unlistedCount = questionIssues.Count - MaxSeparateQuestions;
        if (unlistedCount > 0)
        {
            var title = $"Look at {Numbers.Pluralize(unlistedCount, "more question")}";
            issues.Add(new(title, Reason: "", Page: "/questions"));
        }

        return issues;
    }

    private static bool IsSerious(ItemReport item, Exposure? exposure) =>
        item.CommonMistake is not null || item.Misscored > 0 || exposure?.Leak is not null;

    private static ScoringIssue? FindForItem(ItemReport item, Exposure? exposure)
    {
        if (item.Correction is { IsLeftOut: true })
        {
            return null;
        }

        var title = $"“{item.Question.Title}”";
        var page = $"/questions#{item.ContentHash}";
        if (item.Misscored > 0)
        {
            var reason = $"{MisscoredText.Describe(item)} No score changes until an owner or a curator agrees.";
            return new($"Review the scores of {title}", reason, page);
        }

        if (exposure?.Leak is { } leak)
        {
            return new($"{title} may have leaked", ExposureText.Describe(leak), page);
        }

        if (item.CommonMistake is not null)
        {
            return new($"Check the answer key for {title}", "Your strongest candidates agree on another answer.", page);
        }

        return ItemConcern.Describe(item) is { } concern ? new($"Look at {title}", concern, page) : null;
    }

    private static IEnumerable<ScoringIssue> ListGradingIssues(AssessmentOverview overview)
    {
        // The member's own grading comes first, and has a button beside the page's heading.
        if (overview.Waiting > 0 && (overview.IsGrader || overview.HasSingleGrader))
        {
            yield break;
        }

        var ungraded = overview.Unfinished - overview.Disputed;
        if (ungraded > 0)
        {
            yield return new(
                $"{Numbers.Pluralize(ungraded, "answer needs", "answers need")} grading",
                "Those candidates' scores aren't final yet.",
                "/marking");
        }

        if (overview.Disputed > 0)
        {
            yield return new(
                $"Ask a third reviewer about {Numbers.Pluralize(overview.Disputed, "answer")}",
                "Two reviewers differ by half the points or more.",
                "/marking");
        }
    }
}
