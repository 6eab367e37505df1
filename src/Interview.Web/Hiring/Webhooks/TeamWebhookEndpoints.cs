using Interview.Data.Hiring.Webhooks;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Webhooks;

/// <summary>The endpoints for webhooks and their deliveries. If one no longer exists, the page shows that.</summary>
internal static class TeamWebhookEndpoints
{
    public static void MapWebhooks(this IEndpointRouteBuilder team)
    {
        team.MapPost("/webhooks/remove", Remove);
        team.MapPost("/webhooks/again", Redeliver);
        team.MapPost("/webhooks/test", SendTest);
    }

    /// <summary>Sends immediately, without retries. The next page shows the response.</summary>
    private static async Task<IResult> SendTest(
        Guid teamId,
        [FromForm] string? webhook,
        WebhookEndpoints webhooks,
        WebhookClient client,
        DeliveryQueue queue,
        HttpContext context)
    {
        if (!Guid.TryParse(webhook, out var id))
        {
            return TypedResults.NotFound();
        }

        var test = await webhooks.Test(context.GetMemberId(), teamId, id);
        if (test is null)
        {
            return TypedResults.NotFound();
        }

        var outcome = await client.Send(test, CancellationToken.None);

        // IsGone keeps the queue from retrying a failed test.
        await queue.RecordOutcome(test.Id, outcome with { IsGone = true });
        return TypedResults.LocalRedirect($"/teams/{teamId}/integrations?test={test.Id}#webhooks");
    }

    private static async Task<IResult> Remove(
        Guid teamId, [FromForm] string? webhook, WebhookEndpoints webhooks, HttpContext context)
    {
        if (!Guid.TryParse(webhook, out var id))
        {
            return TypedResults.NotFound();
        }

        await webhooks.Remove(context.GetMemberId(), teamId, id);
        return TypedResults.LocalRedirect($"/teams/{teamId}/integrations#webhooks");
    }

    private static async Task<IResult> Redeliver(
        Guid teamId, [FromForm] string? delivery, WebhookEndpoints webhooks, HttpContext context)
    {
        if (!Guid.TryParse(delivery, out var id))
        {
            return TypedResults.NotFound();
        }

        await webhooks.SendAgain(context.GetMemberId(), teamId, id);
        return TypedResults.LocalRedirect($"/teams/{teamId}/integrations#webhooks");
    }
}
