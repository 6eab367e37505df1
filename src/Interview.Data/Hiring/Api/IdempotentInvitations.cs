using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Api;

/// <summary>
/// Creates invitations idempotently, so that callers can retry when they don't know a request's outcome. The emails and
/// the result are stored in the same transaction as the invitations.
/// </summary>
public sealed class IdempotentInvitations(TeamAuthorizer authorizer, EmailEncryption encryption, QuestionSets sets)
{
    private static readonly TimeSpan Retention = TimeSpan.FromHours(24);


    /// <summary>Invites people, or replays the result of the same request from the last 24 hours.</summary>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<InvitationAnswer>> Invite(
        Guid user, Guid teamId, Guid assessment, InvitationRequest inviting, CancellationToken cancel = default)
    {
        var batch = Prepare(inviting, $"{assessment}");
        return authorizer.Write<InvitationAnswer>(user, teamId, TeamRight.Curate, async context =>
        {
            if (batch is null)
            {
                return new TeamRefusal.InvalidPerson();
            }

            if (!await context.QueryAssessment(assessment).AnyAsync())
            {
                return new Refusal.NotFound();
            }

            if (await FindReplay(context, batch) is { } replay)
            {
                return replay;
            }

            var target = await context.FindInvitationTarget(assessment);
            if (target is not Guid id)
            {
                return target.Refusal!;
            }

            return await Add(context, id, batch);
        }, cancel);
    }

    /// <summary>Atomically publishes a set, creates its assessment, and invites people.</summary>
    /// <param name="teamId">The team. If it requires approval, the set must already be approved.</param>
    /// <param name="first">The set and the terms.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<Result<InvitationAnswer>> InviteFirst(
        Guid user,
        Guid teamId,
        FirstAssessment first,
        InvitationRequest inviting,
        CancellationToken cancel = default)
    {
        var invitesAgain = inviting.InvitesAgain || first.OpenTest is null;
        var batch = Prepare(inviting with { InvitesAgain = invitesAgain }, first.Set.Title);
        await sets.PreloadQuestions(user, teamId, cancel);
        return await authorizer.Write<InvitationAnswer>(user, teamId, TeamRight.Curate, async context =>
        {
            if (batch is null)
            {
                return new TeamRefusal.InvalidPerson();
            }

            if (await FindReplay(context, batch) is { } replay)
            {
                return replay;
            }

            var assessment = await Assessments.Add(context, sets, first);
            if (assessment is not Guid id)
            {
                return assessment.Refusal!;
            }

            return await Add(context, id, batch);
        }, cancel);
    }

    /// <summary>Returns the response to an earlier request with the same idempotency key, or null.</summary>
    private static async Task<InvitationAnswer?> FindReplay(TeamContext context, Batch batch)
    {
        // The lock lets a concurrent request for the same person see this invitation.
        await context.Lock();
        var stored = await FindStoredResponse(context, batch.Request.Name);
        if (stored is null)
        {
            return null;
        }

        var isSameRequest = stored.Body == batch.Body;
        var working = isSameRequest ? await ListWorking(context, stored.Links) : [];
        var isOutdated = working.Contains(null);
        var links = isSameRequest && !isOutdated ? stored.Links.ToList() : null;
        return new InvitationAnswer(links, IsRepeated: true, stored.Emails)
        {
            Assessment = stored.Assessment,
            WorkingLinks = working,
        };
    }

    /// <summary>Replaces a link with null if it was withdrawn or replaced, or if its candidate was deleted.</summary>
    private static async Task<List<CandidateLink?>> ListWorking(
        TeamContext context, ImmutableArray<CandidateLink> links)
    {
        var hashes = links.Select(link => LinkKey.Hash(link.Key)).ToList();
        var working = await context.Db.Candidates.Where(row => hashes.Contains(row.KeyHash!) && row.Name != null)
            .Select(row => row.Id)
            .ToHashSetAsync();
        return [.. links.Select(link => working.Contains(link.Candidate) ? link : null)];
    }

    private static async Task<InvitationAnswer> Add(TeamContext context, Guid assessment, Batch batch)
    {
        var inviting = batch.Request;
        if (!inviting.InvitesAgain)
        {
            var known = await ListAlreadyInvited(context, assessment, inviting);
            if (known.Count > 0)
            {
                return new(Links: null, IsRepeated: false) { Repeated = known, Assessment = assessment };
            }
        }

        var links = await Candidates.Add(context, assessment, inviting, batch.Keys);
        var ids = links.Select(link => link.Candidate).ToList();
        EmailState? state = null;
        if (inviting.WantsEmails)
        {
            state = await CandidateInvitations.Enqueue(context, ids, batch.EncryptedKeys);
        }

        StoreResponse(context, inviting.Name, new StoredResponse(batch.Body, [.. links], state, assessment));
        await context.Db.SaveChangesAsync();
        return new InvitationAnswer(links, IsRepeated: false, state) { Assessment = assessment };
    }

    /// <summary>
    /// Lists the people who are duplicated or already invited. Withdrawn invitations and unproven sign-ups don't count.
    /// </summary>
    private static async Task<List<NewCandidate>> ListAlreadyInvited(
        TeamContext context, Guid assessment, InvitationRequest request)
    {
        var invited = await context.Db.QuerySeriesCandidates(assessment).ExceptUnproven()
            .Where(row => row.KeyHash != null && row.Email != null)
            .Select(row => new NewCandidate(row.Name!, row.Email!, 0))
            .ToListAsync();
        var seen = invited.Select(GetKey).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var repeated = new List<NewCandidate>();
        foreach (var person in request.People.Where(person => !string.IsNullOrWhiteSpace(person.Email)))
        {
            var isNew = seen.Add(GetKey(person));
            if (!isNew)
            {
                repeated.Add(person);
            }
        }

        return repeated;

        string GetKey(NewCandidate person) => request.AllowsSharedEmails
            ? CandidateAddresses.ToPersonKey(person.Name, person.Email)
            : person.Email.Trim();
    }

    private static async Task<StoredResponse?> FindStoredResponse(TeamContext context, string? idempotencyKey)
    {
        if (idempotencyKey is null)
        {
            return null;
        }

        var user = context.User;
        var hash = LinkKey.Hash(idempotencyKey);
        var since = context.Now - Retention;
        await context.Db.ApiAnswers.Where(row => row.By == user && row.At <= since).ExecuteDeleteAsync();
        var stored = await context.Db.ApiAnswers.SingleOrDefaultAsync(row => row.By == user && row.RequestHash == hash);
        if (stored is null)
        {
            return null;
        }

        return JsonSerializer.Deserialize<StoredResponse>(TextEncryption.Decrypt(stored.Answer, idempotencyKey));
    }

    private static void StoreResponse(TeamContext context, string? idempotencyKey, StoredResponse response)
    {
        if (idempotencyKey is not null)
        {
            context.Db.ApiAnswers.Add(new ApiAnswerRow
            {
                By = context.User,
                RequestHash = LinkKey.Hash(idempotencyKey),
                TeamId = context.TeamId,
                Answer = TextEncryption.Encrypt(JsonSerializer.Serialize(response), idempotencyKey),
                At = context.Now,
            });
        }
    }

    /// <summary>Does the slow work before the transaction. Returns null if the invitees are invalid.</summary>
    private Batch? Prepare(InvitationRequest inviting, string target)
    {
        if (!Candidates.AreValid(inviting.People))
        {
            return null;
        }

        var keys = inviting.People.Select(_ => LinkKey.Generate()).ToList();
        var encryptedKeys = inviting.WantsEmails && inviting.CanEmail ? keys.ConvertAll(encryption.Protect) : null;
        var bodyHash = LinkKey.Hash($"{target}{JsonSerializer.Serialize(inviting.People)}");
        return new Batch(inviting, bodyHash, keys, encryptedKeys);
    }

    private sealed record Batch(InvitationRequest Request, string Body, List<string> Keys, List<byte[]>? EncryptedKeys);

    private sealed record StoredResponse(
        string Body, ImmutableArray<CandidateLink> Links, EmailState? Emails, Guid Assessment);
}
