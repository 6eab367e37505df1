using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Visitors;
using Interview.Web.Shared;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Assessing;

/// <summary>
/// The endpoints for candidates. They use POST so that an email scanner following a link changes nothing.
/// </summary>
internal static class AssessmentEndpoints
{
    /// <summary>The maximum name length, in characters.</summary>
    public const int MaxNameLength = 200;

    /// <summary>Receives events other than answers during an attempt.</summary>
    public const string EvidenceUrl = "/assess/evidence";

    public static void MapAssessmentEndpoints(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/assess/{key}/start", Start);
        routes.MapPost("/assess/{key}/move", Continue);
        routes.MapPost("/assess/{key}/delete", RequestDeletion);
        routes.MapPost(EvidenceUrl, RecordEvidence);
    }

    /// <summary>The URL of a link's page, which covers everything from invitation to result.</summary>
    /// <param name="key">The secret part of the link.</param>
    public static string GetUrl(string key) => $"/assess/{Uri.EscapeDataString(key)}";

    /// <summary>Starts the attempt's timer.</summary>
    private static async Task<IResult> Start(
        string key, [FromForm] string? extra, AssessmentSeats seats, VisitorAccounts visitors, HttpContext context)
    {
        var extraMinutes = FormText.ParseInt(extra) ?? 0;
        var browser = await context.EnsureVisitor(visitors);
        var started = await seats.Start(key, browser, extraMinutes, context.RequestAborted);
        if (started is TeamRefusal.InvalidMinutes)
        {
            return new RefusalResult("The clock hasn't started. Check the terms and your time, and try again.");
        }

        // The link's page shows any other reason, such as a deadline that has passed.
        return TypedResults.LocalRedirect(GetUrl(key));
    }

    /// <summary>Continues a running or reopened attempt in this browser, and ends it in the previous one.</summary>
    private static async Task<IResult> Continue(
        string key, AssessmentSeats seats, VisitorAccounts visitors, HttpContext context)
    {
        var browser = await context.EnsureVisitor(visitors);
        await seats.Continue(key, browser, context.RequestAborted);
        return TypedResults.LocalRedirect(GetUrl(key));
    }

    /// <summary>Asks the team to delete the candidate's data.</summary>
    private static async Task<IResult> RequestDeletion(
        string key, DeletionRequests requests, HttpContext context)
    {
        await requests.Submit(key, context.RequestAborted);
        return TypedResults.LocalRedirect($"{GetUrl(key)}#data-heading");
    }

    /// <summary>Accepts evidence. The assessment's terms, not the page, determine whether it's recorded.</summary>
    private static async Task<IResult> RecordEvidence(
        [FromForm] Guid candidate,
        [FromForm] EvidenceKind kind,
        [FromForm] int size,
        AssessmentSeats seats,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is { } browser)
        {
            await seats.RecordEvidence(browser, candidate, kind, size, context.RequestAborted);
        }

        return TypedResults.NoContent();
    }
}
