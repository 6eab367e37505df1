using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Reports;
using Interview.Web.Features.Teams.Reports;

namespace Interview.Web.Features.Teams.Messages;

/// <summary>What the latest results ask of a member who decides: a doubtful key first, then the decisions.</summary>
internal sealed class ResultErrands(AssessmentReports reports)
{
    /// <summary>Scores are computed and not stored, so only the newest assessments are read.</summary>
    private const int AssessmentsMost = 3;

    public async Task<IReadOnlyList<Errand>> Of(Guid user, Guid team, IEnumerable<Assessment> newestFirst)
    {
        var errands = new List<Errand>();
        foreach (var assessment in newestFirst.Where(one => one.Started > 0).Take(AssessmentsMost))
        {
            if (await reports.Standing(user, team, assessment.Id) is { } standing)
            {
                errands.AddRange(ErrandsOf(assessment, standing, $"/teams/{team}/assessments/{assessment.Id}"));
            }
        }

        return errands;
    }

    private static IEnumerable<Errand> ErrandsOf(Assessment assessment, AssessmentStanding standing, string address)
    {
        var open = standing.Ranking.Count(one => CandidateStep.Of(one).View == RankingView.Decide);
        if (open == 0)
        {
            yield break;
        }

        var items = standing.Statistics.Items;
        foreach (var item in items.Where(one => one is { CommonMistake: not null, Correction: null }))
        {
            var text = $"Check the key of “{item.Question.Title}”";
            yield return To(text, "Check the key", $"/questions#{item.ContentHash}");
        }

        yield return To($"Decide on {Errands.Count(open, "candidate")}", "See the ranking", "?show=decide");

        Errand To(string text, string button, string page) =>
            new(News.None, assessment.Id, text, assessment.Terms.Title, address + page) { Button = button };
    }
}
