using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Messages;

/// <summary>Sends the decisions on a set's interviews, as <see cref="DecisionMessages"/> does for a test.</summary>
public sealed class InterviewDecisionMessages
{
    private readonly TeamAuthorizer _authorizer;
    private readonly EmailQueue _emails;
    private readonly InterviewDecisions _decisions;

    internal InterviewDecisionMessages(TeamAuthorizer authorizer, EmailQueue emails, InterviewDecisions decisions)
    {
        _authorizer = authorizer;
        _emails = emails;
        _decisions = decisions;
    }

    /// <summary>Lists decided interviews, except for candidates whom the member must grade or score first.</summary>
    public Task<DecisionList?> ListForSet(Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        _authorizer.Read(user, teamId, TeamRight.Curate, async work =>
        {
            if (await QuestionSets.QuerySet(work, set).SingleOrDefaultAsync(cancel) is not { } setRow)
            {
                return null;
            }

            var interviews = work.QueryInterviews().Where(row => row.SetId == set && row.CanceledAt == null);
            var decided = interviews.Where(row => row.Decision != Decision.Open || row.SentDecision != null);
            var recipients = await LoadRecipients(work, decided, cancel);
            var unscored = (await LiveInterviewPanels.ListUnscoredCandidates(work, cancel)).ToList();
            return new DecisionList(
                setRow.Title,
                [.. recipients.Select(recipient => recipient.ToDecidedCandidate())],
                setRow.AdvanceMessage,
                setRow.DeclineMessage)
            {
                UnscoredCount = await interviews.CountAsync(row => unscored.Contains(row.CandidateId), cancel),
            };
        }, cancel);

    /// <summary>Counts each set's unsent decisions that can reach their candidate.</summary>
    /// <param name="canEmail">Whether this site sends emails.</param>
    public Task<IReadOnlyList<InterviewCount>?> CountUnsent(
        Guid user, Guid teamId, bool canEmail, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<InterviewCount>>(user, teamId, TeamRight.Curate, async work =>
        {
            var unsent = await _decisions.ExcludeBlind(
                work, QueryUnsent(work).Where(row => !row.HasLegacyDecision), cancel);
            var reachable = InterviewRecipient.Query(work, unsent)
                .Where(recipient => recipient.HasPage || (canEmail && recipient.Email != null))
                .Select(recipient => recipient.Interview);
            return await InterviewCount.Load(work.Db, reachable, cancel);
        }, cancel);

    /// <summary>Sends a decision, unless a candidate can't be reached. Repeating the call doesn't resend it.</summary>
    /// <returns>The number of candidates notified.</returns>
    public async Task<TeamResult<int>> Send(
        Guid user, Guid teamId, Guid set, DecisionMailing letter, CancellationToken cancel = default)
    {
        if (!letter.IsValid)
        {
            return await _authorizer.Refuse(user, teamId, TeamRight.Curate, TeamOutcome.InvalidMessage, cancel);
        }

        var emails = await _authorizer.Read(
            user, teamId, TeamRight.Curate, work => BuildEmails(work, set, letter, cancel), cancel);
        if (emails is null)
        {
            return TeamOutcome.NotFound;
        }

        return await _authorizer.Write(
            user, teamId, TeamRight.Curate, work => NotifyAll(work, set, letter, emails), cancel);
    }

    /// <summary>Deletes the messages to candidates who are being anonymized, since they may name them.</summary>
    internal static Task<int> Redact(InterviewDb db, List<Guid> candidates) => db.LiveInterviews
        .Where(row => candidates.Contains(row.CandidateId))
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DecisionMessage, (string?)null));

    private static IQueryable<LiveInterviewRow> QueryUnsent(TeamContext work) => work.QueryInterviews()
        .Where(row => row.Decision != Decision.Open && (row.SentDecision == null || row.SentDecision != row.Decision));

    private static IQueryable<LiveInterviewRow> QueryUnsent(TeamContext work, Guid set, DecisionMailing letter)
    {
        var ids = letter.Candidates.ToList();
        return QueryUnsent(work)
            .Where(row => row.SetId == set && ids.Contains(row.Id) && row.Decision == letter.Decision);
    }

    private static async Task Notify(
        TeamContext work, LiveInterviewRow interview, DecisionMailing letter, byte[]? email)
    {
        var state = email is null ? EmailState.NoServer : EmailState.Waiting;
        await LiveInterviewControls.Query(work, interview).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.SentDecision, letter.Decision)
            .SetProperty(row => row.DecisionMessage, letter.Message)
            .SetProperty(row => row.DecisionSentAt, work.Now)
            .SetProperty(row => row.DecisionEmailState, state));
        await DecisionMessages.ReplaceQueuedEmail(work, interview.CandidateId, interview.Id, email);
        await work.WriteAuditEntry(TeamAction.SentInterviewDecision, interview.CandidateId, new AuditDetails
        {
            Detail = await QuestionSets.QuerySet(work, interview.SetId).Select(row => row.Title).SingleAsync(),
            After = $"{letter.Decision}",
        });
    }

    private static Task<int> SaveAsTemplate(IQueryable<QuestionSetRow> set, DecisionMailing letter)
    {
        if (letter.Decision == Decision.Advance)
        {
            return set.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.AdvanceMessage, letter.Message));
        }

        return set.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeclineMessage, letter.Message));
    }

    private async Task<TeamResult<int>> NotifyAll(
        TeamContext work, Guid set, DecisionMailing letter, Dictionary<Guid, byte[]> emails)
    {
        await work.Lock();
        var recipients = await LoadRecipients(work, QueryUnsent(work, set, letter), CancellationToken.None);
        if (recipients.Exists(recipient => !recipient.HasPage && !emails.ContainsKey(recipient.Interview.Id)))
        {
            return TeamOutcome.Unreachable;
        }

        var emailCount = recipients.Count(recipient => emails.ContainsKey(recipient.Interview.Id));
        if (emailCount > 0)
        {
            var isReserved = await InvitationEmails.TryReserveQuota(work, emailCount, TeamAction.EmailedDecisions);
            if (!isReserved)
            {
                return TeamOutcome.TooManyDecisionEmails;
            }
        }

        foreach (var interview in recipients.Select(recipient => recipient.Interview))
        {
            await Notify(work, interview, letter, emails.GetValueOrDefault(interview.Id));
        }

        if (letter.SavesAsTemplate)
        {
            await SaveAsTemplate(QuestionSets.QuerySet(work, set), letter);
        }

        return recipients.Count;
    }

    private async Task<List<InterviewRecipient>> LoadRecipients(
        TeamContext work, IQueryable<LiveInterviewRow> interviews, CancellationToken cancel) =>
        await InterviewRecipient.Query(work, await _decisions.ExcludeBlind(work, interviews, cancel))
            .OrderBy(recipient => recipient.Interview.Id)
            .ToListAsync(cancel);

    /// <summary>Builds the encrypted emails, keyed by interview. Returns null if the set doesn't exist.</summary>
    private async Task<Dictionary<Guid, byte[]>?> BuildEmails(
        TeamContext work, Guid set, DecisionMailing letter, CancellationToken cancel)
    {
        if (await QuestionSets.QuerySet(work, set).SingleOrDefaultAsync(cancel) is not { } setRow)
        {
            return null;
        }

        if (letter.Write is null)
        {
            return [];
        }

        var emails = new Dictionary<Guid, byte[]>();
        var recipients = await LoadRecipients(work, QueryUnsent(work, set, letter), cancel);
        foreach (var recipient in recipients.Where(recipient => recipient.Email is not null))
        {
            var record = recipient.Record with { Email = recipient.Email };
            var assessment = await work.Db.Assessments.SingleAsync(row => row.Id == record.AssessmentId, cancel);
            var addressee = await Addressee.Load(work.Db, assessment, record, key: null, cancel);

            // The record's test may be for another role. Unlike a test's title, a set's can contain a link.
            var terms = addressee.Terms with { Title = EmailedNames.IsPlain(setRow.Title) ? setRow.Title : "" };
            emails[recipient.Interview.Id] = _emails.Protect(letter.Write(addressee with { Terms = terms }));
        }

        return emails;
    }
}
