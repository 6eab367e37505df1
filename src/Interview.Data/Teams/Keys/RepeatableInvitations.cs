using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Keys;

/// <summary>
/// Invites people once, however often a member or a program asks: they may not know what became of an earlier request.
/// The emails and the answer are stored in the transaction that invites.
/// </summary>
public sealed class RepeatableInvitations
{
    private static readonly TimeSpan Kept = TimeSpan.FromHours(24);

    private readonly TeamDoor _door;
    private readonly EmailQueue _emails;

    internal RepeatableInvitations(TeamDoor door, EmailQueue emails)
    {
        (_door, _emails) = (door, emails);
    }

    /// <summary>Invites people, or gives the same answer as to the same request within the last 24 hours.</summary>
    /// <param name="user">Who invites.</param>
    /// <param name="organization">Whose assessment it is.</param>
    /// <param name="assessment">The assessment.</param>
    /// <param name="inviting">Whom to invite, and how.</param>
    /// <param name="cancel">Stops waiting, not the commit.</param>
    /// <returns>Null where <see cref="Candidates.Invite"/> gives null.</returns>
    public async Task<InvitationAnswer?> Invite(
        Guid user, Guid organization, Guid assessment, InvitationRequest inviting, CancellationToken cancel = default)
    {
        if (!Candidates.AreGood(inviting.People))
        {
            return null;
        }

        var keys = inviting.People.Select(_ => LinkKey.New()).ToList();
        var emails = inviting is { WantsEmails: true, Write: { } write }
            ? inviting.People.Zip(keys, write).Select(_emails.Lock).ToList()
            : null;
        return await _door.Write(user, organization, TeamRight.Curate, async work =>
        {
            if (!await work.Assessment(assessment).AnyAsync())
            {
                return null;
            }

            // Of two who invite the same person at the same moment, the second finds them.
            await work.Lock();
            var body = LinkKey.HashOf($"{assessment}{JsonSerializer.Serialize(inviting.People)}");
            if (await Earlier(work, inviting.Name) is { } stored)
            {
                return new InvitationAnswer(stored.Body == body ? stored.Links : null, IsRepeated: true, stored.Emails);
            }

            if (!inviting.InvitesAgain && await Known(work, assessment, inviting.People) is [_, ..] known)
            {
                return new InvitationAnswer(Links: null, IsRepeated: false) { Known = known };
            }

            var links = await Candidates.Add(work, assessment, inviting.People, keys);
            var state = inviting.WantsEmails ? await Queue(work, links, emails) : (EmailState?)null;
            Keep(work, inviting.Name, new StoredAnswer(body, [.. links], state));
            await work.Db.SaveChangesAsync();
            return new InvitationAnswer(links, IsRepeated: false, state);
        }, cancel);
    }

    /// <summary>An invitation that was withdrawn doesn't count. No mail server tells addresses apart by case.</summary>
    private static async Task<List<string>> Known(TeamWork work, Guid assessment, IReadOnlyList<NewCandidate> people)
    {
        var invited = await work.Db.Candidates
            .Where(row => row.AssessmentId == assessment && row.KeyHash != null && row.Email != null)
            .Select(row => row.Email!)
            .ToListAsync();
        var seen = invited.ToHashSet(StringComparer.OrdinalIgnoreCase);
        return
        [
            .. people.Select(person => person.Email.Trim())
                .Where(address => address.Length > 0 && !seen.Add(address))
                .Distinct(StringComparer.OrdinalIgnoreCase),
        ];
    }

    private static async Task<EmailState> Queue(TeamWork work, IReadOnlyList<CandidateLink> links, List<byte[]>? emails)
    {
        var state = emails is null ? EmailState.NoServer
            : await InvitationEmails.Count(work, emails.Count) ? EmailState.Waiting
            : EmailState.OverLimit;
        if (state == EmailState.Waiting)
        {
            work.Db.Emails.AddRange(links.Zip(emails!, (link, email) =>
                EmailQueue.Row(email, work.Now, EmailQueue.LifetimeMost, candidate: link.Candidate)));
        }

        var ids = links.Select(link => link.Candidate).ToList();
        await work.Db.Candidates.Where(row => ids.Contains(row.Id))
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.EmailState, state));
        return state;
    }

    private static async Task<StoredAnswer?> Earlier(TeamWork work, string? request)
    {
        if (request is null)
        {
            return null;
        }

        var (user, hash, since) = (work.User, LinkKey.HashOf(request), work.Now - Kept);
        await work.Db.ApiAnswers.Where(row => row.By == user && row.At <= since).ExecuteDeleteAsync();
        var known = await work.Db.ApiAnswers.SingleOrDefaultAsync(row => row.By == user && row.RequestHash == hash);
        return known is null ? null : JsonSerializer.Deserialize<StoredAnswer>(LockedText.Open(known.Answer, request));
    }

    private static void Keep(TeamWork work, string? request, StoredAnswer answer)
    {
        if (request is not null)
        {
            work.Db.ApiAnswers.Add(new ApiAnswerRow
            {
                By = work.User,
                RequestHash = LinkKey.HashOf(request),
                OrganizationId = work.Organization,
                Answer = LockedText.Lock(JsonSerializer.Serialize(answer), request),
                At = work.Now,
            });
        }
    }

    private sealed record StoredAnswer(string Body, ImmutableArray<CandidateLink> Links, EmailState? Emails);
}
