using Interview.Data.Teams.Webhooks;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Features.Teams.Webhooks;

/// <summary>The buttons beside webhooks and their deliveries. Where one is gone already, the page shows that.</summary>
internal static class WebhookActions
{
    public static void MapWebhooks(this IEndpointRouteBuilder team)
    {
        team.MapPost("/webhooks/remove", Remove);
        team.MapPost("/webhooks/again", SendAgain);
    }

    private static async Task<IResult> Remove(
        Guid organization, [FromForm] string? webhook, WebhookEndpoints webhooks, HttpContext context)
    {
        if (!Guid.TryParse(webhook, out var id))
        {
            return TypedResults.NotFound();
        }

        await webhooks.Remove(context.Member(), organization, id);
        return TypedResults.LocalRedirect($"/teams/{organization}/webhooks");
    }

    private static async Task<IResult> SendAgain(
        Guid organization, [FromForm] string? delivery, WebhookEndpoints webhooks, HttpContext context)
    {
        if (!Guid.TryParse(delivery, out var id))
        {
            return TypedResults.NotFound();
        }

        await webhooks.SendAgain(context.Member(), organization, id);
        return TypedResults.LocalRedirect($"/teams/{organization}/webhooks");
    }
}
