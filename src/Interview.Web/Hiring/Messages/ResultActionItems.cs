using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Reports;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.Hiring.Messages;

/// <summary>
/// Action items from the latest results for a decision maker: suspect answer keys first, then decisions.
/// </summary>
internal sealed class ResultActionItems(AssessmentReports reports)
{
    /// <summary>Scores are computed rather than stored, so only the latest assessments are loaded.</summary>
    private const int MaxAssessments = 3;

    public async Task<IReadOnlyList<ActionItem>> ListForUser(Guid user, Guid team, IEnumerable<Assessment> newestFirst)
    {
        var items = new List<ActionItem>();
        foreach (var assessment in newestFirst.Where(item => item.Started > 0).Take(MaxAssessments))
        {
            if (await reports.GetOverview(user, team, assessment.Id) is { } overview)
            {
                items.AddRange(ListForAssessment(assessment, overview, $"/teams/{team}/assessments/{assessment.Id}"));
            }
        }

        return items;
    }

    private static IEnumerable<ActionItem> ListForAssessment(
        Assessment assessment, AssessmentOverview overview, string address)
    {
        var undecidedCount = overview.Ranking
            .Count(candidate => CandidateNextStep.Choose(candidate).View == RankingView.Decide);
        if (undecidedCount == 0)
        {
            yield break;
        }

        var itemsWithSuspectKey = overview.Statistics.Items
            .Where(report => report is { CommonMistake: not null, Correction: null });
        foreach (var item in itemsWithSuspectKey)
        {
            var text = $"Check the answer key for “{item.Question.Title}”";
            yield return CreateItem(text, "Check the key", $"/questions#{item.ContentHash}");
        }

        yield return CreateItem(
            $"Decide on {PluralText.Format(undecidedCount, "candidate")}", "See the ranking", "?show=decide");

        ActionItem CreateItem(string text, string button, string page) =>
            new(NoticeKinds.None, assessment.Id, text, assessment.Terms.Title, address + page) { Button = button };
    }
}
