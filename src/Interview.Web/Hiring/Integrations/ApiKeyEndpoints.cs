using Interview.Data.Hiring.Api;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Integrations;

/// <summary>The idempotent endpoint that revokes an API key.</summary>
internal static class ApiKeyEndpoints
{
    public static void MapKeys(this IEndpointRouteBuilder team)
    {
        team.MapPost("/keys/withdraw", Withdraw);

        // A tracking system is disconnected by revoking its key.
        team.MapPost("/trackers/disconnect", Withdraw);
    }

    private static async Task<IResult> Withdraw(
        Guid teamId, [FromForm] string? key, ApiKeys keys, HttpContext context)
    {
        if (!Guid.TryParse(key, out var id))
        {
            return TypedResults.NotFound();
        }

        await keys.Withdraw(context.GetMemberId(), teamId, id);
        return TypedResults.LocalRedirect($"/teams/{teamId}/integrations");
    }
}
