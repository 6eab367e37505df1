using Interview.Data.Emails;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Loads what candidates were told, during one request.</summary>
/// <remarks>It leaves out those who withdrew, and those whom the member must grade or score first.</remarks>
internal sealed class DecisionStatusReader(TeamContext context, WrittenAnswers written, CancellationToken cancel)
{
    private Dictionary<Guid, LatestDecision>? _roles;

    /// <summary>Lists the given tests and interviews, decided or not.</summary>
    public Task<List<DecisionStatus>> List(List<Guid> ids) => Load(
        context.Db.Candidates.Where(row => ids.Contains(row.Id)),
        context.QueryInterviews().Where(row => ids.Contains(row.Id)));

    /// <summary>Lists the given tests and interviews for a command, which shows none of them.</summary>
    /// <param name="records">All records of the people whom they belong to.</param>
    public static async Task<List<DecisionStatus>> ListUnredacted(
        TeamContext context, List<Guid> ids, List<Guid> records)
    {
        var interviews = context.QueryInterviews().Where(row => records.Contains(row.CandidateId));
        var roles = await LatestDecisions.LoadByStage(context, interviews, CancellationToken.None);
        List<DecisionStatus> statuses =
        [
            .. await QueryTests(context, context.Db.Candidates.Where(row => ids.Contains(row.Id))).ToListAsync(),
            .. await QueryInterviews(context, context.QueryInterviews().Where(row => ids.Contains(row.Id)))
            .ToListAsync(),
        ];
        return statuses.ConvertAll(status => status with { Role = roles.GetValueOrDefault(status.Id) });
    }

    public async Task<List<DecisionStatus>> ListWaiting()
    {
        // These filters only keep a large test's told candidates, and their messages, out of memory.
        var interviewed = (await LoadRoles()).Keys.ToList();
        var tests = context.Db.Candidates.Where(row => row.Decision != Decision.Open && row.SessionId != null)
            .Where(row =>
            row.SentDecision == null
            || row.SentDecision != row.Decision
            || (row.DecisionEmailState != null && row.DecisionEmailState != EmailState.Sent)
            || interviewed.Contains(row.Id));
        var statuses = await Load(tests, context.QueryInterviews().Where(row => row.Decision != Decision.Open));
        return statuses.FindAll(status => status.IsWaiting);
    }

    private static SentDecision? ToSent(Decision? sent, string? message, DateTimeOffset? at, EmailState? email) =>
        sent is null || message is null || at is null ? null : new(sent.Value, message, at.Value, email);

    private async Task<Dictionary<Guid, LatestDecision>> LoadRoles() =>
        _roles ??= await LatestDecisions.LoadByStage(context, context.QueryInterviews(), cancel);

    private async Task<List<DecisionStatus>> Load(
        IQueryable<CandidateRow> tests, IQueryable<LiveInterviewRow> interviews)
    {
        List<DecisionStatus> statuses =
        [
            .. await QueryTests(context, tests).ToListAsync(cancel),
            .. await QueryInterviews(context, interviews).ToListAsync(cancel),
        ];
        if (statuses.Count == 0)
        {
            return [];
        }

        var ids = statuses.ConvertAll(status => status.Record);
        var records = context.Db.Candidates.Where(row => ids.Contains(row.Id));
        var hidden = await written.ListBlindCandidates(context, records, cancel);
        hidden.UnionWith(await LiveInterviewPanels.ListUnscoredCandidates(context, cancel));
        statuses.RemoveAll(status => hidden.Contains(status.Record));
        var roles = await LoadRoles();
        return statuses.ConvertAll(status => status with { Role = roles.GetValueOrDefault(status.Id) });
    }

    private static IQueryable<DecisionStatus> QueryTests(TeamContext context, IQueryable<CandidateRow> records) =>
        from row in records
        join test in context.QueryAssessments() on row.AssessmentId equals test.Id
        where !row.IsColleague && row.Name != null
        orderby row.Id
        select new DecisionStatus(
            row.Id,
            row.Id,
            new StageSource(test.Id, test.Terms.Title, test.Terms.OpensAt),
            row.Decision,
            ToSent(row.SentDecision, row.DecisionMessage, row.DecisionSentAt, row.DecisionEmailState),
            row.DismissedDecision != null && row.DismissedDecision == row.Decision);

    private static IQueryable<DecisionStatus> QueryInterviews(
        TeamContext context, IQueryable<LiveInterviewRow> interviews) =>
        from row in interviews
        join record in context.Db.Candidates on row.CandidateId equals record.Id
        join set in context.Db.QuestionSets on row.SetId equals set.Id
        where row.CanceledAt == null && record.Name != null
        orderby row.Id
        select new DecisionStatus(
            row.Id,
            record.Id,
            new StageSource(set.Id, set.Title, null),
            row.Decision,
            ToSent(row.SentDecision, row.DecisionMessage, row.DecisionSentAt, row.DecisionEmailState),
            row.DismissedDecision != null && row.DismissedDecision == row.Decision);
}
