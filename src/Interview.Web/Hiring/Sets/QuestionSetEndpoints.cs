using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Sets;
using Interview.Web.Hiring.Sets.Files;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Sets;

/// <summary>Creates question sets, configures who approves them, and serves them as files.</summary>
internal static class QuestionSetEndpoints
{
    public static void MapSets(this IEndpointRouteBuilder team)
    {
        team.MapPost("/sets", Create);
        team.MapGet("/sets/{set:guid}/folder.zip", Export);
        team.MapPost("/sets/reviews", SetReviewPolicy);
    }

    /// <summary>Handles the form from earlier releases. <see cref="NewSetForm"/> now handles its own posts.</summary>
    private static async Task<IResult> Create(
        Guid organization, [FromForm] string? title, QuestionSets sets, HttpContext context)
    {
        var set = await sets.Create(context.GetMemberId(), organization, title ?? "");
        return set.Outcome.RedirectOrNotFound($"/teams/{organization}/sets/{set.Value}");
    }

    private static async Task<IResult> Export(
        Guid organization, Guid set, SetFolders folders, AuditLog log, HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        var zip = await folders.Export(context.GetMemberId(), organization, set, context.RequestAborted);
        if (zip is null)
        {
            return TypedResults.NotFound();
        }

        var outcome = await log.RecordDownload(context.GetMemberId(), organization, set, Download.Set);
        return outcome == TeamOutcome.Succeeded
            ? TypedResults.File(zip, "application/zip", "question-set.zip")
            : TypedResults.NotFound();
    }

    private static async Task<IResult> SetReviewPolicy(
        Guid organization, [FromForm] string? reviews, Organizations organizations, HttpContext context)
    {
        var outcome = await organizations.RequireSetApproval(context.GetMemberId(), organization, reviews == "on");
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }
}
