using Interview.Data.Teams.Members;
using Interview.Data.Teams.Sets;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Sets;

/// <summary>Handles earlier releases' forms that create a set, and that say whether sets need approval.</summary>
internal static class LegacySetEndpoints
{
    public static void MapLegacySets(this IEndpointRouteBuilder team)
    {
        team.MapPost("/sets", Create);
        team.MapPost("/sets/reviews", SetReviewPolicy);
    }

    /// <summary><see cref="NewSetForm"/> now handles its own posts.</summary>
    private static async Task<IResult> Create(
        Guid teamId, [FromForm] string? title, QuestionSets sets, HttpContext context)
    {
        var set = await sets.Create(context.GetMemberId(), teamId, title ?? "");
        return set.Outcome.RedirectOrNotFound($"/teams/{teamId}/sets/{set.Value}");
    }

    private static async Task<IResult> SetReviewPolicy(
        Guid teamId, [FromForm] string? reviews, TeamStore teams, HttpContext context)
    {
        var outcome = await teams.RequireSetApproval(context.GetMemberId(), teamId, reviews == "on");
        return outcome.RedirectOrNotFound($"/teams/{teamId}/members");
    }
}
