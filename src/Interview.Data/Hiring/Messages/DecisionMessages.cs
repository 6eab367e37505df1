using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Tells candidates the decision on a test or an interview, with the team's message, not its reason.</summary>
public sealed class DecisionMessages(TeamAuthorizer authorizer, WrittenAnswers written)
{
    /// <summary>The maximum length of a decision message, in characters.</summary>
    public const int MaxMessageLength = 4000;

    /// <summary>Lists those of the given stages whose decision the member can see, or null if there's none.</summary>
    public Task<IReadOnlyList<DecisionRecipient>?> ListRecipients(
        Guid user, Guid teamId, IReadOnlyCollection<Guid> stageIds, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<DecisionRecipient>?>(user, teamId, TeamRight.Curate, async context =>
        {
            var recipients = new List<DecisionRecipient>();
            foreach (var status in await ListStatuses(context, stageIds, cancel))
            {
                // With the key, a member could act as the candidate.
                recipients.Add(await LoadRecipient(context, status, key: null, cancel));
            }

            return recipients.Count == 0 ? null : recipients;
        }, cancel);

    /// <summary>Counts the people who are waiting to be told a decision.</summary>
    public Task<int?> CountUntold(Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<int>(user, teamId, TeamRight.Curate, async context =>
        {
            var waiting = await new DecisionStatusReader(context, written, cancel).ListWaiting();
            if (waiting.Count < 2)
            {
                return waiting.Count;
            }

            var firstRecords = await CandidateIdentity.MapToFirstRecords(
                context, CandidateIdentity.QueryConnected(context));
            return waiting.DistinctBy(status => firstRecords.GetValueOrDefault(status.Record, status.Record)).Count();
        }, cancel);

    /// <summary>Emails a message or records it as copied, and posts it on the candidates' test pages.</summary>
    /// <remarks>It skips those who were emailed, or have another or a later decision, so it's idempotent.</remarks>
    /// <returns>The number of candidates that it didn't skip.</returns>
    public async Task<Result<int>> Send(
        Guid user, Guid teamId, DecisionMailing letter, CancellationToken cancel = default)
    {
        if (!letter.IsValid)
        {
            var refusal = new TeamRefusal.InvalidMessage(MaxMessageLength);
            return await authorizer.Refuse(user, teamId, TeamRight.Curate, refusal, cancel);
        }

        return await authorizer.Write(user, teamId, TeamRight.Curate, context => TellAll(context, letter), cancel);
    }

    /// <summary>Stops asking the team to tell these candidates, if they still have this decision.</summary>
    public Task<Result<Done>> Dismiss(
        Guid user,
        Guid teamId,
        IReadOnlyCollection<Guid> stageIds,
        Decision decision,
        CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var statuses = await ListStatuses(context, stageIds, CancellationToken.None);
            foreach (var status in statuses.Where(status => status.IsWaiting && status.Decision == decision))
            {
                await DecisionMessageWriter.Dismiss(context, status);
            }

            return statuses.Count == 0 ? new Refusal.NotFound() : new Done();
        }, cancel);

    /// <summary>Loads a queued email, or returns null if its decision is no longer the person's latest.</summary>
    internal static async Task<DecisionEmail?> LoadEmail(
        InterviewDb db, EmailEncryption encryption, EmailRow email, DateTimeOffset now)
    {
        var record = email.CandidateId!.Value;
        if (await TeamContext.FindForCandidate(db, record, now) is not { } context)
        {
            return null;
        }

        var records = await CandidateIdentity.ListRecords(context, record);
        var statuses = await DecisionStatusReader.ListUnredacted(context, [email.InterviewId ?? record], records);
        if (statuses is not [{ IsSentCurrent: true } status])
        {
            return null;
        }

        var key = await db.Candidates.Where(row => row.Id == record).Select(row => row.LockedKey).SingleAsync();
        var recipient = await LoadRecipient(context, status, encryption.Unprotect<string>(key), CancellationToken.None);
        return recipient.HasEmail ? new DecisionEmail(recipient.To, status.Sent!.Message) : null;
    }

    /// <summary>Deletes the messages to candidates who are being anonymized, since they may name them.</summary>
    internal static Task<int> RedactForInterviews(InterviewDb db, List<Guid> candidates) => db.LiveInterviews
        .Where(row => candidates.Contains(row.CandidateId))
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DecisionMessage, (string?)null));

    /// <summary>Finds the address that a record without one gets its messages at.</summary>
    internal static Task<string?> FindMergedEmail(InterviewDb db, Guid record, CancellationToken cancel) => (
        from link in db.CandidateLinks
        join otherLink in db.CandidateLinks on link.PersonId equals otherLink.PersonId
        join other in db.Candidates on otherLink.CandidateId equals other.Id
        where link.CandidateId == record && other.Email != null && other.Email != ""
        orderby other.Id descending
        select other.Email).FirstOrDefaultAsync(cancel);

    private Task<List<DecisionStatus>> ListStatuses(
        TeamContext context, IEnumerable<Guid> ids, CancellationToken cancel) =>
        new DecisionStatusReader(context, written, cancel).List([.. ids]);

    private static async Task<DecisionRecipient> LoadRecipient(
        TeamContext context, DecisionStatus status, string? key, CancellationToken cancel)
    {
        var record = await context.Db.Candidates.SingleAsync(row => row.Id == status.Record, cancel);
        if (string.IsNullOrEmpty(record.Email))
        {
            record = record with { Email = await FindMergedEmail(context.Db, record.Id, cancel) ?? "" };
        }

        var test = await context.Db.Assessments.SingleAsync(row => row.Id == record.AssessmentId, cancel);
        var to = await Addressee.Load(context.Db, test, record, key, cancel);
        if (status.Source.IsTest)
        {
            return new DecisionRecipient(status, to, test.AdvanceMessage, test.DeclineMessage)
            {
                HasTestPage = record.KeyHash is not null,
            };
        }

        // The record's test may be for another role. Unlike a test's title, a set's can contain a link.
        var set = await QuestionSets.QuerySet(context, status.Source.Id).SingleAsync(cancel);
        var terms = to.Terms with { Title = EmailedNames.IsPlain(set.Title) ? set.Title : "" };
        to = to with { Terms = terms, IsAboutInterview = true };
        return new DecisionRecipient(status, to, set.AdvanceMessage, set.DeclineMessage)
        {
            HasTestPage = record is { KeyHash: not null, SessionId: not null },
        };
    }

    /// <summary>Returns the stages whose candidate gets an email.</summary>
    private static async Task<HashSet<Guid>> ListEmailed(
        InterviewDb db, DecisionMailing letter, List<DecisionStatus> statuses)
    {
        var emailed = new HashSet<Guid>();
        if (!letter.CanEmail || letter.IsCopied)
        {
            return emailed;
        }

        var records = statuses.ConvertAll(status => status.Record);
        var withAddress = await db.Candidates
            .Where(row => records.Contains(row.Id) && row.Email != null && row.Email != "")
            .Select(row => row.Id)
            .ToHashSetAsync();
        foreach (var status in statuses)
        {
            if (withAddress.Contains(status.Record)
                || await FindMergedEmail(db, status.Record, CancellationToken.None) is not null)
            {
                emailed.Add(status.Id);
            }
        }

        return emailed;
    }

    private async Task<Result<int>> TellAll(TeamContext context, DecisionMailing letter)
    {
        await context.Lock();
        var statuses = await ListStatuses(context, letter.Candidates, CancellationToken.None);
        if (statuses.Count == 0)
        {
            return new Refusal.NotFound();
        }

        var emailed = await ListEmailed(context.Db, letter, statuses);
        statuses.RemoveAll(status => !status.CanTell || status.Decision != letter.Decision || IsRepeat(status));
        var emailCount = statuses.Count(status => emailed.Contains(status.Id));
        if (emailCount > 0 && !await InvitationEmails.TryReserveQuota(context, emailCount, TeamAction.EmailedDecisions))
        {
            return new TeamRefusal.TooManyDecisionEmails(InvitationEmails.PerDay);
        }

        foreach (var status in statuses)
        {
            await DecisionMessageWriter.Save(context, status, letter, emailed.Contains(status.Id));
        }

        foreach (var source in statuses.Select(status => status.Source).Distinct().Where(_ => letter.SavesAsTemplate))
        {
            await DecisionMessageWriter.SaveAsTemplate(context, source, letter);
        }

        return statuses.Count;

        bool IsRepeat(DecisionStatus status) =>
            !emailed.Contains(status.Id)
            && (status.Sent?.Decision, status.Sent?.Message) == (letter.Decision, letter.Message)
            && (status.IsTold || !letter.IsCopied);
    }
}
