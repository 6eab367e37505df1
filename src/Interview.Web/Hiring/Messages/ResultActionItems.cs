using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Messages;

/// <summary>
/// A curator's action items: suspect answer keys, decisions, and edits that invited people don't have.
/// </summary>
internal sealed class ResultActionItems(
    AssessmentReports reports, SetUpdates updates, InterviewDecisions interviews, Scorecards scorecards)
{
    /// <summary>Scores are computed rather than stored, so only the latest assessments are loaded.</summary>
    private const int MaxAssessments = 3;

    public async Task<IReadOnlyList<ActionItem>> ListForUser(
        Guid user, Guid team, IReadOnlyList<Assessment> newestFirst)
    {
        var items = new List<ActionItem>();
        foreach (var assessment in newestFirst.Where(item => item.Started > 0).Take(MaxAssessments))
        {
            if (await reports.GetOverview(user, team, assessment.Id) is { } overview)
            {
                var undecided = await CountUndecided(user, team, assessment, overview);
                var address = $"/teams/{team}/assessments/{assessment.Id}";
                items.AddRange(ListForAssessment(assessment, overview, undecided, address));
            }
        }

        foreach (var (set, title, count) in await interviews.CountUndecided(user, team) ?? [])
        {
            var text = $"Decide on {Numbers.Pluralize(count, "interview")}";
            items.Add(new(NoticeKinds.None, set, text, title, $"/teams/{team}/sets/{set}/interviews?show=decide"));
        }

        foreach (var test in newestFirst.Where(test => test.Candidates > test.Started).DistinctBy(test => test.Set))
        {
            if (await updates.FindPending(user, team, test.Set) is { Edits.IsEmpty: false, Requested: null })
            {
                var url = $"/teams/{team}/sets/{test.Set}";
                items.Add(new(NoticeKinds.None, test.Set, "Update the test", test.Terms.Title, url)
                {
                    Button = "Open the set",
                });
            }
        }

        return items;
    }

    /// <summary>A test that an interview talks through is decided there.</summary>
    private async Task<int> CountUndecided(Guid user, Guid team, Assessment assessment, AssessmentOverview overview)
    {
        var liveInterviews = await scorecards.List(user, team, new(Set: assessment.Set)) ?? [];
        var discussed = liveInterviews.Where(
            interview => interview is { IsAboutTest: true, Status: not LiveInterviewStatus.Canceled })
            .Select(interview => interview.Candidate.Id);
        return overview.Ranking.ExceptBy(discussed, candidate => candidate.Id)
            .Count(candidate => TestStage.GetState(candidate) == StageState.ToDecide);
    }

    private static IEnumerable<ActionItem> ListForAssessment(
        Assessment assessment, AssessmentOverview overview, int undecidedCount, string address)
    {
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
            $"Decide on {Numbers.Pluralize(undecidedCount, "candidate")}", "See the ranking", "?show=decide");

        ActionItem CreateItem(string text, string button, string page) =>
            new(NoticeKinds.None, assessment.Id, text, assessment.Terms.Title, address + page) { Button = button };
    }
}
