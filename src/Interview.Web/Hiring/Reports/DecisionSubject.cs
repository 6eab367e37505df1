using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>The test or the interview that a <see cref="DecisionCard"/> is about.</summary>
/// <param name="Id">The ID of the candidate's record for a test, or of the interview.</param>
/// <param name="IsDue">Whether it's finished, and so needs a decision.</param>
/// <param name="IsClosed">Whether its decision can no longer change.</param>
public sealed record DecisionSubject(Guid Id, bool IsInterview, Decision Decision, bool IsDue, bool IsClosed)
{
    /// <summary>Returns null if the decision is hidden, or if there's nothing to decide or show.</summary>
    internal static DecisionSubject? ForTest(CandidateRecord record, CandidateReport? report)
    {
        var isClosed = record.Name is null;
        var isReady = report is not null && !isClosed && !report.Items.Any(item => item.IsBeingJudged);
        var hasHistory = record.HasDecisions && record.Status != InvitationStatus.Started;
        if (record.TestTitle is null || record.IsDecisionHidden || !(isReady || hasHistory))
        {
            return null;
        }

        return new DecisionSubject(record.Id, IsInterview: false, record.Decision, isReady, isClosed);
    }

    /// <inheritdoc cref="ForTest"/>
    internal static DecisionSubject? ForInterview(LiveInterview interview)
    {
        var candidate = interview.Candidate;
        var isClosed = candidate.HasWithdrawn || interview.Status == LiveInterviewStatus.Canceled;
        if (interview.Decision is not { } decision || (isClosed && decision == Decision.Open))
        {
            return null;
        }

        return new DecisionSubject(interview.Id, IsInterview: true, decision, interview.IsFinished, isClosed);
    }
}
