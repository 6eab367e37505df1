using Interview.Data.Emails;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <content>Writes that no rule of <see cref="Invitation"/> restricts. Each returns the number of rows.</content>
internal static partial class InvitationStore
{
    public static Task<int> Delete(IQueryable<CandidateRow> rows) => rows.ExecuteDeleteAsync();

    /// <summary>Reassigns a visitor's invitations to their account, or unlinks them if the account is null.</summary>
    public static Task<int> ReplaceVisitor(InterviewDb db, Guid visitor, Guid? account) => db.Candidates
        .Where(row => row.BrowserId == visitor)
        .ExecuteUpdateAsync(set => set.SetProperty(row => row.BrowserId, account));

    /// <summary>Corrects an address, unless the candidate has deleted it.</summary>
    public static Task<int> SetEmail(IQueryable<CandidateRow> rows, string email, bool isShared) =>
        rows.Where(row => row.Name != null).ExecuteUpdateAsync(set => set
            .SetProperty(row => row.Email, email)
            .SetProperty(row => row.HasSharedEmail, isShared));

    public static Task<int> SetEmailProven(IQueryable<CandidateRow> rows, bool isShared) =>
        rows.ExecuteUpdateAsync(set => set
            .SetProperty(row => row.IsEmailProven, true)
            .SetProperty(row => row.HasSharedEmail, isShared));

    /// <summary>Corrects a name, unless the candidate has deleted it.</summary>
    public static Task<int> SetName(IQueryable<CandidateRow> rows, string name) =>
        rows.Where(row => row.Name != null).ExecuteUpdateAsync(set => set.SetProperty(row => row.Name, name));

    /// <summary>Locks rows with an update that changes nothing.</summary>
    public static Task<int> Lock(IQueryable<CandidateRow> rows) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.ExtraMinutes, row => row.ExtraMinutes));

    public static Task<int> ClearReminder(IQueryable<CandidateRow> rows) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.AwaitsReminder, false));

    public static Task<int> AwaitReminder(IQueryable<CandidateRow> rows) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.AwaitsReminder, true));

    public static Task<int> SetSurveyAnswered(IQueryable<CandidateRow> rows) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.HasAnsweredGroups, true));

    public static Task<int> SetResultDue(IQueryable<CandidateRow> rows, DateTimeOffset? dueAt) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.ResultDueAt, dueAt));

    public static Task<int> SetPublishedResult(IQueryable<CandidateRow> rows, string result) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.NotifiedResult, result));

    public static Task<int> SetPublishedGroup(IQueryable<CandidateRow> rows, ScoreGroup? group) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.NotifiedGroup, group));

    public static Task<int> SetDecisionEmailState(IQueryable<CandidateRow> rows, EmailState state) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.DecisionEmailState, state));

    public static Task<int> SetSentDecision(
        IQueryable<CandidateRow> rows, DecisionMailing letter, EmailState? state, DateTimeOffset now) =>
        rows.ExecuteUpdateAsync(set => set
            .SetProperty(row => row.SentDecision, letter.Decision)
            .SetProperty(row => row.DecisionMessage, letter.Message)
            .SetProperty(row => row.DecisionSentAt, now)
            .SetProperty(row => row.DecisionEmailState, state)
            .SetProperty(row => row.DismissedDecision, (Decision?)null));

    public static Task<int> ClearSentDecision(IQueryable<CandidateRow> rows) => rows.ExecuteUpdateAsync(set => set
        .SetProperty(row => row.SentDecision, (Decision?)null)
        .SetProperty(row => row.DecisionMessage, (string?)null)
        .SetProperty(row => row.DecisionSentAt, (DateTimeOffset?)null)
        .SetProperty(row => row.DecisionEmailState, (EmailState?)null));

    public static Task<int> DismissDecision(IQueryable<CandidateRow> rows) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.DismissedDecision, row => row.Decision));

    public static Task<int> ClearDismissal(IQueryable<CandidateRow> rows) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.DismissedDecision, (Decision?)null));

    public static Task<int> SetTracker(IQueryable<CandidateRow> rows, Application application) =>
        rows.ExecuteUpdateAsync(set => set
            .SetProperty(row => row.ExternalId, application.Id)
            .SetProperty(row => row.Tracker, application.Tracker)
            .SetProperty(row => row.TrackerAddress, application.Address));

    public static Task<int> ClearTracker(IQueryable<CandidateRow> rows) => rows.ExecuteUpdateAsync(set => set
        .SetProperty(row => row.Tracker, (Tracker?)null)
        .SetProperty(row => row.TrackerAddress, (string?)null));

    /// <summary>Keeps an assessment's candidates from starting until the transaction ends.</summary>
    public static Task<int> LockUnstarted(InterviewDb db, Guid assessment) =>
        Lock(db.Candidates.Where(row => row.AssessmentId == assessment && row.SessionId == null));

    /// <summary>Moves unstarted invitations within a series. Their links and numbers stay.</summary>
    public static Task<int> MoveUnstarted(InterviewDb db, Guid from, Guid to) => db.Candidates
        .Where(row => row.AssessmentId == from && row.SessionId == null)
        .ExecuteUpdateAsync(set => set.SetProperty(row => row.AssessmentId, to));
}
