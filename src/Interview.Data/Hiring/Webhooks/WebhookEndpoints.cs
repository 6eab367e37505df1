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
    public Task<Result<NewWebhook>> Add(
        Guid user, Guid teamId, string address, CancellationToken cancel = default) =>
        authorizer.Write<NewWebhook>(user, teamId, TeamRight.Manage, async context =>
        {
            if (address.Length > MaxUrlLength || !Uri.IsWellFormedUriString(address, UriKind.Absolute))
            {
                return new TeamRefusal.InvalidUrl(MaxUrlLength);
            }

            if (await QueryWebhooks(context).CountAsync() >= MaxEndpoints)
            {
                return new TeamRefusal.TooManyWebhooks(MaxEndpoints);
            }

            var secret = SecretPrefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(SecretBytes));
            var row = new WebhookRow
            {
                Id = Guid.CreateVersion7(context.Now),
                TeamId = teamId,
                Address = address,
                Secret = secret,
                CreatedAt = context.Now,
            };
            context.Db.Webhooks.Add(row);
            await context.WriteAuditEntry(TeamAction.AddedWebhook, row.Id, new Uri(address).Host);
            return new NewWebhook(row.Id, secret);
        }, cancel);

    /// <summary>Lists a team's webhook endpoints, oldest first.</summary>
    public Task<IReadOnlyList<Webhook>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Webhook>>(user, teamId, TeamRight.Manage, async context =>
            await QueryWebhooks(context)
                .OrderBy(row => row.Id)
                .Select(row => new Webhook(row.Id, row.Address, row.CreatedAt))
                .ToListAsync(cancel), cancel);

    /// <summary>Deletes a webhook endpoint, along with its past and pending deliveries.</summary>
    public Task<Result<Done>> Remove(Guid user, Guid teamId, Guid webhook, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, context => Remove(context, webhook), cancel);

    /// <summary>Lists the most recent deliveries across a team's endpoints, newest first.</summary>
    public Task<IReadOnlyList<Delivery>?> ListDeliveries(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Delivery>>(user, teamId, TeamRight.Manage, async context =>
            await context.Db.Deliveries
                .Join(
                    QueryWithTrackers(context),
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
    public Task<Result<Done>> SendAgain(
        Guid user, Guid teamId, Guid delivery, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            var webhookIds = QueryWithTrackers(context).Select(webhook => webhook.Id);
            var updated = await context.Db.Deliveries
                .Where(row => row.Id == delivery && webhookIds.Contains(row.WebhookId))
                .ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.DueAt, context.Now)
                    .SetProperty(row => row.Tries, 0)
                    .SetProperty(row => row.DeliveredAt, (DateTimeOffset?)null));
            return updated == 1 ? new Done() : new Refusal.NotFound();
        }, cancel);

    /// <summary>Creates a test delivery with no candidate data. The caller sends it and records the outcome.</summary>
    public Task<DueDelivery?> Test(Guid user, Guid teamId, Guid webhook, CancellationToken cancel = default) =>
        authorizer.WriteOrNull(user, teamId, TeamRight.Manage, async context =>
        {
            if (await QueryWebhooks(context).SingleOrDefaultAsync(row => row.Id == webhook) is not { } found)
            {
                return null;
            }

            var test =
                WebhookEvents.CreateDelivery(webhook, WebhookEvents.Test, new WebhookData(), context.Now, due: null);
            context.Db.Deliveries.Add(test);
            await context.Db.SaveChangesAsync();
            return new DueDelivery(test.Id, found.Address, found.Secret, test.Body);
        }, cancel);

    internal static async Task<Result<Done>> Remove(TeamContext context, Guid webhook)
    {
        if (await QueryWebhooks(context).SingleOrDefaultAsync(row => row.Id == webhook) is not { } found)
        {
            return new Refusal.NotFound();
        }

        var deleted = await QueryWebhooks(context).Where(row => row.Id == webhook).ExecuteDeleteAsync();
        if (deleted == 0)
        {
            return new Refusal.NotFound();
        }

        await DeletionLog.Add(context.Db, DeletionKind.Webhook, webhook, context.Now);
        await context.WriteAuditEntry(TeamAction.RemovedWebhook, webhook, new Uri(found.Address).Host);
        return new Done();
    }

    internal static IQueryable<WebhookRow> QueryWebhooks(TeamContext context) =>
        QueryWithTrackers(context).Where(row => row.Tracker == null);

    /// <summary>Queries the team's webhook endpoints and applicant tracking systems.</summary>
    internal static IQueryable<WebhookRow> QueryWithTrackers(TeamContext context) =>
        context.Db.Webhooks.Where(row => row.TeamId == context.TeamId);
}
