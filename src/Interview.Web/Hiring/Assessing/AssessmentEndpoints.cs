using Interview.Data.Hiring.Assessing;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Assessing;

/// <summary>A candidate's URLs, and the endpoint that evidence.js posts to.</summary>
internal static class AssessmentEndpoints
{
    /// <summary>The maximum name length, in characters.</summary>
    public const int MaxNameLength = 200;

    /// <summary>Receives events other than answers during an attempt.</summary>
    public const string EvidenceUrl = "/assess/evidence";

    public static void MapAssessmentEndpoints(this IEndpointRouteBuilder routes) =>
        routes.MapPost(EvidenceUrl, RecordEvidence);

    /// <summary>The URL of a link's page, which covers everything from invitation to result.</summary>
    /// <param name="key">The secret part of the link.</param>
    public static string GetUrl(string key) => $"/assess/{Uri.EscapeDataString(key)}";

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
