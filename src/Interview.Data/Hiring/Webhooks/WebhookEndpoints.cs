using System.Security.Cryptography;
using Interview.Data.Deletions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Manages teams' webhook endpoints and their delivery history.</summary>
public sealed class WebhookEndpoints(TeamAuthorizer authorizer)
{
    /// <summary>The maximum number of webhook endpoints per team.</summary>
    public const int MaxEndpoints = 10;

    /// <summary>The maximum length of an endpoint's URL, in characters.</summary>
    public const int MaxUrlLength = 500;

    private const int MaxDeliveriesShown = 50;

    /// <summary>The secret's prefix. It and the secret's length follow the Standard Webhooks specification.</summary>
    private const string SecretPrefix = "whsec_";
    private const int SecretBytes = 32;

    /// <summary>Adds a webhook endpoint.</summary>
    public Task<TeamResult<NewWebhook>> Add(
        Guid user, Guid teamId, string address, CancellationToken cancel = default) =>
        authorizer.Write<TeamResult<NewWebhook>>(user, teamId, TeamRight.Manage, async work =>
        {
            if (address.Length > MaxUrlLength || !Uri.IsWellFormedUriString(address, UriKind.Absolute))
            {
                return TeamOutcome.InvalidUrl;
            }

            if (await QueryWebhooks(work).CountAsync() >= MaxEndpoints)
            {
                return TeamOutcome.TooManyWebhooks;
            }

            var secret = SecretPrefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(SecretBytes));
            var row = new WebhookRow
            {
                Id = Guid.CreateVersion7(work.Now),
                TeamId = teamId,
                Address = address,
                Secret = secret,
                CreatedAt = work.Now,
            };
            work.Db.Webhooks.Add(row);
            await work.WriteAuditEntry(TeamAction.AddedWebhook, row.Id, new Uri(address).Host);
            return new NewWebhook(row.Id, secret);
        }, cancel);

    /// <summary>Lists a team's webhook endpoints, oldest first.</summary>
    public Task<IReadOnlyList<Webhook>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Webhook>>(user, teamId, TeamRight.Manage, async work =>
            await QueryWebhooks(work)
                .OrderBy(row => row.Id)
                .Select(row => new Webhook(row.Id, row.Address, row.CreatedAt))
                .ToListAsync(cancel), cancel);

    /// <summary>Deletes a webhook endpoint, along with its past and pending deliveries.</summary>
    public Task<TeamOutcome> Remove(Guid user, Guid teamId, Guid webhook, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, work => Remove(work, webhook), cancel);

    /// <summary>Lists the most recent deliveries across a team's endpoints, newest first.</summary>
    public Task<IReadOnlyList<Delivery>?> ListDeliveries(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Delivery>>(user, teamId, TeamRight.Manage, async work =>
            await work.Db.Deliveries
                .Join(
                    QueryWithTrackers(work),
                    row => row.WebhookId,
                    webhook => webhook.Id,
                    (row, webhook) => new { row, webhook })
                .OrderByDescending(item => item.row.Id)
                .Take(MaxDeliveriesShown)
                .Select(item => new Delivery(
                    item.row.Id,
                    item.webhook.Tracker == null ? item.webhook.Address : $"{item.webhook.Tracker}",
                    item.row.Event,
                    item.row.CreatedAt,
                    item.row.Tries,
                    item.row.Outcome,
                    item.row.DueAt,
                    item.row.DeliveredAt))
                .ToListAsync(cancel), cancel);

    /// <summary>Requeues a delivery with its retry count reset, even if it was already delivered.</summary>
    public Task<TeamOutcome> SendAgain(
        Guid user, Guid teamId, Guid delivery, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async work =>
        {
            var webhookIds = QueryWithTrackers(work).Select(webhook => webhook.Id);
            var updated = await work.Db.Deliveries
                .Where(row => row.Id == delivery && webhookIds.Contains(row.WebhookId))
                .ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.DueAt, work.Now)
                    .SetProperty(row => row.Tries, 0)
                    .SetProperty(row => row.DeliveredAt, (DateTimeOffset?)null));
            return updated == 1 ? TeamOutcome.Succeeded : TeamOutcome.NotFound;
        }, cancel);

    /// <summary>Creates a test delivery with no candidate data. The caller sends it and records the outcome.</summary>
    public Task<DueDelivery?> Test(Guid user, Guid teamId, Guid webhook, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async work =>
        {
            if (await QueryWebhooks(work).SingleOrDefaultAsync(row => row.Id == webhook) is not { } found)
            {
                return null;
            }

            var test =
                WebhookEvents.CreateDelivery(webhook, WebhookEvents.Test, new WebhookData(), work.Now, due: null);
            work.Db.Deliveries.Add(test);
            await work.Db.SaveChangesAsync();
            return new DueDelivery(test.Id, found.Address, found.Secret, test.Body);
        }, cancel);

    internal static async Task<TeamOutcome> Remove(TeamContext work, Guid webhook)
    {
        if (await QueryWebhooks(work).SingleOrDefaultAsync(row => row.Id == webhook) is not { } found)
        {
            return TeamOutcome.NotFound;
        }

        var deleted = await QueryWebhooks(work).Where(row => row.Id == webhook).ExecuteDeleteAsync();
        if (deleted == 0)
        {
            return TeamOutcome.NotFound;
        }

        await DeletionLog.Add(work.Db, DeletionKind.Webhook, webhook, work.Now);
        await work.WriteAuditEntry(TeamAction.RemovedWebhook, webhook, new Uri(found.Address).Host);
        return TeamOutcome.Succeeded;
    }

    internal static IQueryable<WebhookRow> QueryWebhooks(TeamContext work) =>
        QueryWithTrackers(work).Where(row => row.Tracker == null);

    /// <summary>Queries the team's webhook endpoints and applicant tracking systems.</summary>
    internal static IQueryable<WebhookRow> QueryWithTrackers(TeamContext work) =>
        work.Db.Webhooks.Where(row => row.TeamId == work.TeamId);
}
