using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Marking;
using Interview.Data.Teams.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Messages;

/// <summary>
/// Sends a test's decisions to candidates at the team's request, with its message but not its internal reason.
/// </summary>
public sealed class DecisionMessages
{
    /// <summary>The maximum length of a decision message, in characters.</summary>
    public const int MaxMessageLength = 4000;

    private readonly TeamAuthorizer _authorizer;
    private readonly EmailQueue _emails;
    private readonly WrittenAnswers _written;

    internal DecisionMessages(TeamAuthorizer authorizer, EmailQueue emails, WrittenAnswers written)
    {
        _authorizer = authorizer;
        _emails = emails;
        _written = written;
    }

    /// <summary>
    /// Lists decided candidates and their notification status, except those the member must grade or score first.
    /// </summary>
    public Task<DecisionList?> ListForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        _authorizer.Read(user, teamId, TeamRight.Curate, async work =>
        {
            var assessmentRow = await work.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
            if (assessmentRow is null)
            {
                return null;
            }

            var decided = QueryReachable(work.Db, assessment)
                .Where(row => row.Decision != Decision.Open || row.SentDecision != null);
            var hidden = await _written.ListBlindCandidates(work, decided, cancel);
            var unscored = (await LiveInterviewPanels.ListUnscoredCandidates(work, cancel)).ToList();
            hidden.UnionWith(unscored);
            var rows = await decided.OrderBy(row => row.Number).ToListAsync(cancel);
            rows.RemoveAll(row => hidden.Contains(row.Id));
            var declined = await work.QueryInterviews()
                .Where(row => row.Decision == Decision.Decline && row.CanceledAt == null)
                .Select(row => row.CandidateId)
                .ToHashSetAsync(cancel);
            return new DecisionList(
                assessmentRow.Terms.Title,
                [.. rows.Select(row => ToDecidedCandidate(row, declined))],
                assessmentRow.AdvanceMessage,
                assessmentRow.DeclineMessage)
            {
                UnscoredCount = await QueryReachable(work.Db, assessment)
                    .CountAsync(row => unscored.Contains(row.Id), cancel),
            };
        }, cancel);

    /// <summary>Counts the candidates who haven't been sent their decision, keyed by assessment ID.</summary>
    public Task<IReadOnlyDictionary<Guid, int>?> CountUnsent(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyDictionary<Guid, int>>(user, teamId, TeamRight.Curate, async work =>
        {
            var unscored = (await LiveInterviewPanels.ListUnscoredCandidates(work, cancel)).ToList();
            return await work.QueryTeamCandidates()
                .Where(row => !row.IsColleague && row.Name != null && !unscored.Contains(row.Id))
                .Where(row => row.Decision != Decision.Open)
                .Where(row => row.SentDecision == null || row.SentDecision != row.Decision)
                .GroupBy(row => row.AssessmentId, (assessment, rows) => new { assessment, Count = rows.Count() })
                .ToDictionaryAsync(item => item.assessment, item => item.Count, cancel);
        }, cancel);

    /// <summary>
    /// Posts a decision message on candidates' pages and emails it. Repeating the call doesn't resend it.
    /// </summary>
    /// <returns>The number of candidates notified.</returns>
    public async Task<TeamResult<int>> Send(
        Guid user, Guid teamId, Guid assessment, DecisionMailing letter, CancellationToken cancel = default)
    {
        if (!letter.IsValid)
        {
            return await _authorizer.Refuse(user, teamId, TeamRight.Curate, TeamOutcome.InvalidMessage, cancel);
        }

        var emails = await _authorizer.Read(
            user, teamId, TeamRight.Curate, work => BuildEmails(work, assessment, letter, cancel), cancel);
        if (emails is null)
        {
            return TeamOutcome.NotFound;
        }

        return await _authorizer.Write<TeamResult<int>>(user, teamId, TeamRight.Curate, async work =>
        {
            await work.Lock();
            var unnotified = await QueryUnnotified(work.Db, assessment, letter).ToListAsync();
            var count = unnotified.Count(row => emails.ContainsKey(row.Id));
            if (count > 0)
            {
                var isReserved = await InvitationEmails.TryReserveQuota(work, count, TeamAction.EmailedDecisions);
                if (!isReserved)
                {
                    return TeamOutcome.TooManyDecisionEmails;
                }
            }

            foreach (var row in unnotified)
            {
                await Notify(work, row.Id, letter, emails.GetValueOrDefault(row.Id));
            }

            await SaveAsTemplate(work.QueryAssessment(assessment), letter);
            return unnotified.Count;
        }, cancel);
    }

    /// <summary>Queues the email about a test or an interview, if there is one. The caller saves it.</summary>
    internal static async Task ReplaceQueuedEmail(TeamContext work, Guid candidate, Guid? interview, byte[]? email)
    {
        // Cancel the round's queued follow-up emails, because an earlier decision must not arrive after this one.
        await work.Db.Emails
            .Where(row => row.CandidateId == candidate && row.InterviewId == interview && row.Later != null)
            .ExecuteDeleteAsync();
        if (email is not null)
        {
            var queued = EmailQueue.CreateRow(
                email, work.Now, EmailQueue.MaxLifetime, candidate: candidate, later: FollowUpEmailKind.Decision);
            work.Db.Emails.Add(queued with { InterviewId = interview });
        }
    }

    private static IQueryable<CandidateRow> QueryReachable(InterviewDb db, Guid assessment) =>
        db.Candidates.Where(row => row.AssessmentId == assessment && !row.IsColleague && row.Name != null);

    private static IQueryable<CandidateRow> QueryUnnotified(InterviewDb db, Guid assessment, DecisionMailing letter)
    {
        var ids = letter.Candidates.ToList();
        var decision = letter.Decision;
        return QueryReachable(db, assessment)
            .Where(row => ids.Contains(row.Id) && row.Decision == decision)
            .Where(row => row.SentDecision == null || row.SentDecision != decision);
    }

    private static DecidedCandidate ToDecidedCandidate(CandidateRow row, HashSet<Guid> declinedInInterview) =>
        new(row.Id, row.Name!, row.Decision, GetSentDecision(row))
        {
            WasDeclinedLater = row.Decision == Decision.Advance && declinedInInterview.Contains(row.Id),
        };

    private static SentDecision? GetSentDecision(CandidateRow row)
    {
        if (row.SentDecision is null || row.DecisionMessage is null || row.DecisionSentAt is null)
        {
            return null;
        }

        return new SentDecision(
            row.SentDecision.Value, row.DecisionMessage, row.DecisionSentAt.Value, row.DecisionEmailState);
    }

    private static async Task Notify(TeamContext work, Guid candidate, DecisionMailing letter, byte[]? email)
    {
        var state = email is null ? EmailState.NoServer : EmailState.Waiting;
        await InvitationStore.SetSentDecision(work.QueryCandidate(candidate), letter, state, work.Now);
        await ReplaceQueuedEmail(work, candidate, interview: null, email);
        await work.WriteAuditEntry(
            TeamAction.SentDecision, candidate, new AuditDetails { After = $"{letter.Decision}" });
    }

    private static Task SaveAsTemplate(IQueryable<AssessmentRow> assessment, DecisionMailing letter)
    {
        if (!letter.SavesAsTemplate)
        {
            return Task.CompletedTask;
        }

        if (letter.Decision == Decision.Advance)
        {
            return assessment.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.AdvanceMessage, letter.Message));
        }

        return assessment.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeclineMessage, letter.Message));
    }

    /// <summary>
    /// Builds the encrypted emails, keyed by candidate. Returns null if the assessment doesn't exist.
    /// </summary>
    private async Task<Dictionary<Guid, byte[]>?> BuildEmails(
        TeamContext work, Guid assessment, DecisionMailing letter, CancellationToken cancel)
    {
        var assessmentRow = await work.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
        if (assessmentRow is null)
        {
            return null;
        }

        if (letter.Write is null)
        {
            return [];
        }

        var emails = new Dictionary<Guid, byte[]>();
        var rows = await QueryUnnotified(work.Db, assessment, letter).ToListAsync(cancel);
        foreach (var row in rows.Where(row => !string.IsNullOrEmpty(row.Email)))
        {
            var key = _emails.UnprotectKey(row.LockedKey);
            var addressee = await Addressee.Load(work.Db, assessmentRow, row, key, cancel);
            emails[row.Id] = _emails.Protect(letter.Write(addressee));
        }

        return emails;
    }
}
