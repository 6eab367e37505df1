using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Sets;
using Interview.Web.Hiring.Sets.Files;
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
        Guid organization, [FromForm] string? title, QuestionSets sets, HttpContext context)
    {
        var set = await sets.Create(context.GetMemberId(), organization, title ?? "");
        return set.Outcome.RedirectOrNotFound($"/teams/{organization}/sets/{set.Value}");
    }

    private static async Task<IResult> SetReviewPolicy(
        Guid organization, [FromForm] string? reviews, Organizations organizations, HttpContext context)
    {
        var outcome = await organizations.RequireSetApproval(context.GetMemberId(), organization, reviews == "on");
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }
}
