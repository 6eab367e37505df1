using System.Text.Json;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Loads live interviews as one member may see them.</summary>
/// <param name="ungraded">The candidates whose tests the member still has to grade blind.</param>
/// <param name="unscored">The candidates whom the member still has to score.</param>
internal sealed class LiveInterviewReader(TeamContext context, HashSet<Guid> ungraded, HashSet<Guid> unscored)
{
    public static LiveInterviewStatus GetStatus(LiveInterviewRow row) => row switch
    {
        { CanceledAt: not null } => LiveInterviewStatus.Canceled,
        { EndedAt: not null } => LiveInterviewStatus.Ended,
        { StartedAt: not null } => LiveInterviewStatus.Running,
        _ => LiveInterviewStatus.NotStarted,
    };

    /// <summary>Loads interviews, newest first.</summary>
    public async Task<List<LiveInterview>> Load(IQueryable<LiveInterviewRow> rows, CancellationToken cancel)
    {
        var db = context.Db;
        var found = await (
            from row in rows
            join candidate in db.Candidates on row.CandidateId equals candidate.Id
            join set in db.QuestionSets on row.SetId equals set.Id
            orderby row.Id descending
            select new { Row = row, Candidate = candidate, set.Title }).ToListAsync(cancel);
        if (found.Count == 0)
        {
            return [];
        }

        var submitted = await (
            from card in db.Scorecards
            where rows.Any(row => row.Id == card.InterviewId)
            from account in db.Accounts.Where(account => account.Id == card.MemberId).DefaultIfEmpty()
            from member in db.PanelMembers
                .Where(member => member.InterviewId == card.InterviewId && member.MemberId == card.MemberId)
                .DefaultIfEmpty()
            orderby card.At
            select new Interviewer(card.InterviewId, card.MemberId, account.Email, member.AddedAt, card))
            .ToListAsync(cancel);
        var missing = await (
            from member in LiveInterviewPanels.QueryMissing(context)
            where rows.Any(row => row.Id == member.InterviewId)
            join account in db.Accounts on member.MemberId equals account.Id
            orderby account.Email
            select new Interviewer(member.InterviewId, member.MemberId, account.Email, member.AddedAt, null))
            .ToListAsync(cancel);
        var panels = submitted.Concat(missing).ToLookup(interviewer => interviewer.Interview);
        return found.ConvertAll(entry => Build(entry.Row, entry.Candidate, entry.Title, [.. panels[entry.Row.Id]]));
    }

    private static Scorecard? ReadScorecard(Interviewer? interviewer, DateTimeOffset? firstSubmission)
    {
        if (interviewer?.Card is not { } card)
        {
            return null;
        }

        return JsonSerializer.Deserialize<Scorecard>(card.Content!)! with
        {
            By = interviewer.Email,
            Version = card.AmendmentCount + 1,
            SubmittedAt = card.At,
            AmendedAt = card.AmendedAt,
            FirstRecommendation = card.FirstRecommendation,
            HasJoinedLate = interviewer.AddedAt > firstSubmission,
        };
    }

    private LiveInterview Build(LiveInterviewRow row, CandidateRow candidate, string title, List<Interviewer> panel)
    {
        var self = panel.Find(interviewer => interviewer.Id == context.User);
        var firstSubmission = panel.Min(interviewer => interviewer.Card?.At);
        var isBlind = ungraded.Contains(candidate.Id) || unscored.Contains(candidate.Id);
        var canReadScores = !isBlind || self?.Card is not null;
        var canRun = row.CanceledAt is null && (self is not null || context.Role.Allows(TeamRight.Review));
        var scorecards = panel.Select(interviewer => ReadScorecard(interviewer, firstSubmission)).OfType<Scorecard>();
        var showsDecision = !isBlind && context.CanSee(candidate.AssessmentId);
        return new LiveInterview(
            row.Id,
            row.SetId,
            row.Version,
            title,
            row.StartedAt ?? row.CreatedAt,
            canRun ? row.Key : null,
            ToCandidate(candidate, isOnPanel: self is not null),
            LiveInterviewItem.Deserialize(row.Items),
            [.. panel.Select(member => new PanelMember(member.Id, member.Email, member.Card is not null))],
            canReadScores ? [.. scorecards] : [])
        {
            Status = GetStatus(row),
            Decision = showsDecision ? row.Decision : null,
            SentDecision = showsDecision ? row.SentDecision : null,
            IsOnPanel = self is not null,
            OwnScorecard = ReadScorecard(self, firstSubmission),
        };
    }

    private InterviewedCandidate ToCandidate(CandidateRow row, bool isOnPanel)
    {
        // An interviewer meets the candidate, so hiding the name from them would achieve nothing.
        var isNamed = isOnPanel || !ungraded.Contains(row.Id) || context.Role.Allows(TeamRight.Curate);
        var canSeeRecord = context.CanSee(row.AssessmentId);
        var showsEmail = isNamed && canSeeRecord && row.Email != "";
        return new InterviewedCandidate(
            row.Id,
            row.AssessmentId,
            row.Number,
            isNamed && row.Name is not null ? row.Name : $"Candidate {row.Number}")
        {
            Email = showsEmail ? row.Email : null,
            HasWithdrawn = row.Name is null,
        };
    }

    private sealed record Interviewer(
        Guid Interview, Guid Id, string? Email, DateTimeOffset? AddedAt, ScorecardRow? Card);
}
