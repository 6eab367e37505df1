using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;

namespace Interview.Data.Upgrades;

/// <summary>
/// Has tracking systems sent the groups of each test with an undecided candidate, because format 8 didn't record which
/// groups they show.
/// </summary>
/// <remarks>It only flags the results, which the running app then compares and publishes.</remarks>
internal sealed class Step07TrackerGroups(TimeProvider time) : IUpgradeStep
{
    public Task Run(InterviewDb db, CancellationToken cancel)
    {
        var withPassingScore = db.Assessments
            .Where(row => row.PassingScore != null || db.Estimates.Any(estimate => estimate.AssessmentId == row.Id))
            .Select(row => row.Id);
        var unknown = db.Candidates
            .Where(row => row.Tracker != null && row.NotifiedResult != null && row.NotifiedGroup == null)
            .Where(row => row.IsFinished && row.ResultDueAt == null && row.Decision == Decision.Open)
            .Where(row => withPassingScore.Contains(row.AssessmentId));
        return InvitationStore.SetResultDue(unknown, time.GetNow());
    }
}
