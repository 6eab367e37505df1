using System.Security.Cryptography;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Integrations;

/// <summary>
/// Manages connections to applicant tracking systems. Each has an API key, and ends when it's revoked.
/// </summary>
public sealed class TrackerConnections(
    TeamAuthorizer authorizer, IDbContextFactory<InterviewDb> contexts, IDataProtectionProvider protection)
{
    private const ApiScopes Scopes = ApiScopes.ManageCandidates | ApiScopes.ReadResults;

    private readonly IDataProtector _protector = protection.CreateProtector("applicant tracking systems");

    /// <summary>Connects a tracking system or rotates its key.</summary>
    /// <param name="address">This site's URL, for links to reports.</param>
    /// <param name="secret">
    /// The key for outgoing calls, or null if the system expects the key that it uses for incoming calls.
    /// </param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The API key for the system's incoming calls, which is returned only once.</returns>
    public Task<Result<string>> Connect(
        Guid user,
        Guid teamId,
        Tracker tracker,
        string address,
        string? secret,
        CancellationToken cancel = default)
    {
        var key = ApiKeys.Generate();
        var encrypted = _protector.Protect(secret ?? key);
        return authorizer.Write<string>(user, teamId, TeamRight.Manage, async context =>
        {
            if (!Enum.IsDefined(tracker))
            {
                return new TeamRefusal.InvalidChoice();
            }

            return await ReplaceConnection(context, tracker, address, key, encrypted);
        }, cancel);
    }

    /// <summary>Lists a team's connected applicant tracking systems.</summary>
    public Task<IReadOnlyList<TrackerConnection>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<TrackerConnection>>(user, teamId, TeamRight.Manage, async context =>
            await WebhookEndpoints.QueryWithTrackers(context)
                .Where(row => row.Tracker != null)
                .Select(row => new TrackerConnection(row.Tracker!.Value, row.Id, row.CreatedAt))
                .ToListAsync(cancel), cancel);

    /// <summary>Determines whether an API key was issued to the given applicant tracking system.</summary>
    public async Task<bool> IsTrackerKey(Tracker tracker, Guid key, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Webhooks.AnyAsync(row => row.Id == key && row.Tracker == tracker, cancel);
    }

    /// <summary>
    /// Returns the details for sending a delivery to a tracking system, or null if the candidate was deleted or the
    /// secret can't be decrypted.
    /// </summary>
    public async Task<TrackerCall?> PrepareCall(DueDelivery delivery, CancellationToken cancel = default)
    {
        var id = WebhookEvents.ParseData(delivery.Body).CandidateId;
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var candidate = await db.Candidates.SingleOrDefaultAsync(row => row.Id == id, cancel);
        var connection = await db.Webhooks.SingleOrDefaultAsync(
            row => db.Deliveries.Any(deliveryRow => deliveryRow.Id == delivery.Id && deliveryRow.WebhookId == row.Id),
            cancel);
        if (candidate is null || connection?.Tracker is not { } tracker)
        {
            return null;
        }

        var secret = Unprotect(connection.Secret);
        if (secret is null)
        {
            return null;
        }

        var caller = new ApiCaller(connection.Id, connection.TeamId, Scopes);
        return new TrackerCall(tracker, caller, candidate.Id, candidate.TrackerAddress, secret);
    }

    private string? Unprotect(string encrypted)
    {
        try
        {
            return _protector.Unprotect(encrypted);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static async Task<Result<string>> ReplaceConnection(
        TeamContext context, Tracker tracker, string address, string key, string encryptedSecret)
    {
        await context.Lock();
        var previous = await WebhookEndpoints.QueryWithTrackers(context)
            .SingleOrDefaultAsync(row => row.Tracker == tracker);
        var added = await ApiKeys.Add(context, $"{tracker}", Scopes, key);
        if (added is not Guid id)
        {
            return added.Refusal!;
        }

        context.Db.Webhooks.Add(new WebhookRow
        {
            Id = id,
            TeamId = context.TeamId,
            Address = address,
            Secret = encryptedSecret,
            Tracker = tracker,
            CreatedAt = context.Now,
        });
        await context.WriteAuditEntry(TeamAction.ConnectedTracker, id, $"{tracker}");
        if (previous is not null)
        {
            await context.Db.Deliveries.Where(row => row.WebhookId == previous.Id)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.WebhookId, id));
            await ApiKeys.Withdraw(context, previous.Id);
        }

        return key;
    }
}

/// <summary>An applicant tracking system that is connected.</summary>
/// <param name="Key">The id of its API key.</param>
/// <param name="Since">When the API key was created.</param>
public sealed record TrackerConnection(Tracker Tracker, Guid Key, DateTimeOffset Since);

/// <summary>The details needed to send a candidate's result to an applicant tracking system.</summary>
/// <param name="Caller">The system's API key identity, used to read the result.</param>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Address">The tracking system's callback URL, if it provided one.</param>
/// <param name="Secret">The key that authenticates outgoing calls.</param>
public sealed record TrackerCall(Tracker Tracker, ApiCaller Caller, Guid Candidate, string? Address, string Secret);
