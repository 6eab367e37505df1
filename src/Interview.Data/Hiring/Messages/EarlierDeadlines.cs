using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Shortens deadlines once a member has confirmed that, and tells the people who lose time.</summary>
/// <remarks>It emails those whose invitation was emailed. The member has to tell the others.</remarks>
public sealed class EarlierDeadlines(TeamAuthorizer authorizer, EmailQueue queue)
{
    /// <summary>Saves terms like <see cref="Assessments.UpdateTerms"/>, even if they close the test earlier.</summary>
    /// <param name="writeEmail">Builds a person's email, or null if email isn't available.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamResult<List<DeadlineRecipient>>> SetForTest(
        Guid user,
        Guid teamId,
        Guid assessment,
        AssessmentTerms terms,
        Func<Addressee, Email>? writeEmail,
        CancellationToken cancel = default)
    {
        return Shorten(
            user, teamId, List, context => Assessments.SaveTerms(context, assessment, terms), writeEmail, cancel);

        async Task<List<Affected>> List(TeamContext context)
        {
            var invited = context.QueryTeamCandidates().Where(row => row.AssessmentId == assessment);
            var affected = await LoadAffected(context, invited, terms.ClosesAt);
            return affected.ConvertAll(person => person with { To = person.To with { Terms = terms } });
        }
    }

    /// <summary>Saves like <see cref="Candidates.UpdateInvitation"/>, even if the deadline is earlier.</summary>
    /// <param name="writeEmail">Builds their email, or null if email isn't available.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamResult<List<DeadlineRecipient>>> SetForCandidate(
        Guid user,
        Guid teamId,
        Guid candidate,
        int? extraMinutes,
        DateTimeOffset startBy,
        Func<Addressee, Email>? writeEmail,
        CancellationToken cancel = default)
    {
        return Shorten(user, teamId, List, Save, writeEmail, cancel);

        Task<List<Affected>> List(TeamContext context) =>
            LoadAffected(context, context.QueryCandidate(candidate), startBy);

        async Task<TeamOutcome> Save(TeamContext context) =>
            (await InvitationStore.Apply(context, candidate, record => record.Update(extraMinutes, startBy))).Outcome;
    }

    private static async Task<List<Affected>> LoadAffected(
        TeamContext context, IQueryable<CandidateRow> invited, DateTimeOffset deadline)
    {
        var rows = await PromisedDeadlines.ListLosingTime(context, invited, deadline);
        if (rows.Count == 0)
        {
            return [];
        }

        var test = await context.QueryAssessment(rows[0].AssessmentId).SingleAsync();
        var first = await Addressee.Load(context.Db, test, rows[0], key: null, CancellationToken.None);
        return rows.ConvertAll(row => new Affected(
            row.Id,
            first with { Person = new NewCandidate(row.Name!, row.Email!) { Deadline = deadline } },
            IsInvitedByEmail: row.EmailState is EmailState.Waiting or EmailState.Delayed or EmailState.Sent));
    }

    /// <summary>Cancels reminders that name the old deadline, or that would arrive right after this message.</summary>
    private static async Task CancelReminders(TeamContext context, List<Affected> affected)
    {
        var ids = affected.ConvertAll(person => person.Id);
        await context.Db.Emails
            .Where(row => ids.Contains(row.CandidateId!.Value) && row.Later == FollowUpEmailKind.Reminder)
            .ExecuteDeleteAsync();
        if (affected is [{ To: var to }, ..]
            && !CandidateReminders.IsEarlyEnough(to.Terms, context.Now, to.Person.Deadline))
        {
            await InvitationStore.ClearReminder(context.Db.Candidates.Where(row => ids.Contains(row.Id)));
        }
    }

    /// <summary>Queues the emails if the team's quota allows all of them, and returns who gets one.</summary>
    private static async Task<HashSet<Affected>> Enqueue(
        TeamContext context, List<Affected> affected, Dictionary<Affected, byte[]> emails)
    {
        var emailed = affected.Where(emails.ContainsKey).ToHashSet();
        if (emailed.Count == 0 || !await InvitationEmails.TryReserveQuota(context, emailed.Count))
        {
            return [];
        }

        // Like a reminder, it's canceled when they start or lose their link.
        const FollowUpEmailKind Kind = FollowUpEmailKind.Reminder;
        context.Db.Emails.AddRange(emailed.Select(person =>
            EmailQueue.CreateRow(
                emails[person], context.Now, EmailQueue.MaxLifetime, candidate: person.Id, later: Kind)));
        await context.Db.SaveChangesAsync();
        return emailed;
    }

    private async Task<TeamResult<List<DeadlineRecipient>>> Shorten(
        Guid user,
        Guid teamId,
        Func<TeamContext, Task<List<Affected>>> list,
        Func<TeamContext, Task<TeamOutcome>> save,
        Func<Addressee, Email>? writeEmail,
        CancellationToken cancel)
    {
        // Emails can't be encrypted in a transaction. Anyone who changes meanwhile is left for the member to tell.
        var emails = new Dictionary<Affected, byte[]>();
        if (writeEmail is not null)
        {
            var expected = await authorizer.Read(user, teamId, TeamRight.Curate, list, cancel) ?? [];
            emails = expected.Where(person => person.IsInvitedByEmail)
                .ToDictionary(person => person, person => queue.Protect(writeEmail(person.To)));
        }

        return await authorizer.Write<TeamResult<List<DeadlineRecipient>>>(
            user, teamId, TeamRight.Curate, async context =>
            {
                await context.Lock();
                var affected = await list(context);
                var outcome = await save(context);
                if (outcome != TeamOutcome.Succeeded)
                {
                    return outcome;
                }

                await CancelReminders(context, affected);
                var emailed = await Enqueue(context, affected, emails);
                return affected.ConvertAll(person => new DeadlineRecipient(person.To, emailed.Contains(person)));
            }, cancel);
    }

    private sealed record Affected(Guid Id, Addressee To, bool IsInvitedByEmail);
}

/// <summary>A person whose deadline was shortened.</summary>
/// <param name="To">The person, with their new deadline.</param>
/// <param name="IsEmailed">Whether an email about it is on its way.</param>
public sealed record DeadlineRecipient(Addressee To, bool IsEmailed);
