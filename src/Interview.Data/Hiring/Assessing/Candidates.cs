using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Messages;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Manages candidates' invitations to assessments. Each link is valid until its deadline.</summary>
public sealed class Candidates(TeamAuthorizer authorizer)
{
    /// <summary>The maximum number of people who can be invited in one batch.</summary>
    public const int MaxInvitations = 1000;

    /// <summary>The maximum extra time, in minutes.</summary>
    public const int MaxExtraMinutes = 24 * 60;

    /// <summary>The number of candidates on a page.</summary>
    public const int PageSize = 50;

    internal const int MaxEmailLength = 254;

    private const int MaxNameLength = 200;

    /// <summary>
    /// Lists an assessment's candidates by number. Reviewers have no access, as they must not see names.
    /// </summary>
    public Task<IReadOnlyList<Candidate>?> ListForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        ListPage(user, teamId, assessment, after: 0, int.MaxValue, cancel);

    /// <summary>Returns a page of an assessment's candidates, ordered by number.</summary>
    /// <param name="after">The last candidate number on the previous page, or 0.</param>
    /// <param name="size">The maximum number of results.</param>
    public Task<IReadOnlyList<Candidate>?> ListPage(
        Guid user, Guid teamId, Guid assessment, int after, int size, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Candidate>?>(user, teamId, TeamRight.Curate, async context =>
        {
            if (!await context.QueryAssessment(assessment).AnyAsync(cancel))
            {
                return null;
            }

            // API clients still find those who moved to a later assessment.
            var rows = context.Db.QuerySeriesCandidates(assessment)
                .Where(row => row.AssessmentId >= assessment && row.Number > after)
                .OrderBy(row => row.Number)
                .Take(size);
            return await LoadCandidates(context, rows, cancel);
        }, cancel);

    /// <summary>Returns an assessment's candidate, or null if not found or the user lacks access.</summary>
    public Task<Candidate?> Find(
        Guid user, Guid teamId, Guid assessment, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Curate, async context =>
        {
            var series = context.Db.QuerySeries(assessment);
            var rows = context.QueryCandidate(candidate).Where(row => series.Contains(row.AssessmentId));
            var found = await LoadCandidates(context, rows, cancel);
            return found.SingleOrDefault();
        }, cancel);

    /// <summary>Replaces a candidate's link, and restarts their deadline.</summary>
    /// <returns>The secret part of the new link, which isn't stored.</returns>
    public async Task<Result<string>> Renew(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default)
    {
        var key = LinkKey.Generate();
        var result = await Apply(user, teamId, candidate, invitation => invitation.Renew(key), cancel);
        return result.Map(_ => key);
    }

    /// <summary>Withdraws the invitation of a candidate who hasn't started.</summary>
    public Task<Result<Done>> Withdraw(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        Apply(user, teamId, candidate, invitation => invitation.Withdraw(), cancel);

    /// <summary>Changes the extra time and deadline of a candidate who hasn't started. Null keeps a value.</summary>
    /// <returns>The change, if the candidate has to be told it.</returns>
    public Task<Result<List<SavedInvitationChange>>> UpdateInvitation(
        Guid user,
        Guid teamId,
        Guid candidate,
        int? extraMinutes,
        DateTimeOffset? deadline,
        InvitationChangeOptions options,
        CancellationToken cancel = default) =>
        authorizer.Write<List<SavedInvitationChange>>(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var invited = context.QueryCandidate(candidate);
            if (!options.MayShortenDeadlines
                && deadline > context.Now
                && await PromisedDeadlines.DoesAnyoneLoseTime(context, invited, deadline.Value))
            {
                return new TeamRefusal.ShortensDeadline();
            }

            return await InvitationChanges.Apply(context, invited, options.CanEmail, async () =>
            {
                var result = await InvitationStore.Apply(
                    context, candidate, record => record.Update(extraMinutes, deadline));
                return result.Map(_ => new Done());
            });
        }, cancel);

    /// <summary>Adds time to a running attempt.</summary>
    public Task<Result<Done>> Extend(
        Guid user, Guid teamId, Guid candidate, int minutes, CancellationToken cancel = default) =>
        Apply(user, teamId, candidate, invitation => invitation.Extend(minutes), cancel);

    /// <summary>Lets a candidate continue a finished attempt for some minutes. Zero cancels an unused offer.</summary>
    public Task<Result<Done>> Reopen(
        Guid user, Guid teamId, Guid candidate, int minutes, CancellationToken cancel = default) =>
        Apply(user, teamId, candidate, invitation => invitation.Reopen(minutes), cancel);

    /// <summary>Creates invitations with the given link keys, in the caller's transaction.</summary>
    internal static async Task<IReadOnlyList<CandidateLink>> Add(
        TeamContext context, Guid assessmentId, InvitationRequest request, IReadOnlyList<string> keys)
    {
        var number = await TeamQueries.ReserveNextNumber(context.Db, assessmentId);
        var assessment = await context.QueryAssessment(assessmentId).SingleAsync();
        var rows = request.People.Select((person, index) =>
            Invitation.CreateRow(assessment, number + index, person, keys[index], context.Now) with
            {
                IsColleague = request.AreColleagues,
                AwaitsReminder = request.WantsEmails
                    && CandidateReminders.IsEarlyEnough(assessment.Terms, context.Now, person.Deadline),
            }).ToList();
        await InvitationStore.Add(context.Db, rows);
        await context.WriteAuditEntry(TeamAction.InvitedCandidates, assessmentId, $"{rows.Count}");
        return [.. rows.Zip(keys, (row, key) => new CandidateLink(row.Id, key))];
    }

    /// <summary>Determines whether these people can be invited in one batch.</summary>
    internal static bool AreValid(IReadOnlyList<NewCandidate> people) =>
        people.Count is > 0 and <= MaxInvitations && people.All(IsValid);

    /// <summary>Determines whether a person can be invited.</summary>
    internal static bool IsValid(NewCandidate person) =>
        EmailedNames.IsPlain(person.Name)
        && person.Name.Length <= MaxNameLength
        && person.Email.Length <= MaxEmailLength
        && NewCandidate.IsExternalId(person.ExternalId)
        && person.ExtraMinutes is >= 0 and <= MaxExtraMinutes;

    private async Task<Result<Done>> Apply(
        Guid user,
        Guid teamId,
        Guid candidate,
        Func<Invitation, Result<Invitation>> command,
        CancellationToken cancel)
    {
        var result = await authorizer.Write(
            user, teamId, TeamRight.Curate, context => InvitationStore.Apply(context, candidate, command), cancel);
        return result.Map(_ => new Done());
    }

    private static async Task<List<Candidate>> LoadCandidates(
        TeamContext context, IQueryable<CandidateRow> candidates, CancellationToken cancel)
    {
        var invitations = await InvitationRecord.Query(context.Db, candidates, context.Now)
            .OrderBy(invitation => invitation.Row.Number)
            .ToListAsync(cancel);
        return invitations.ConvertAll(invitation => invitation.ToCandidate(context.Now));
    }
}
