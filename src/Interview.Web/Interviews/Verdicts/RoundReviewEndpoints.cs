using Interview.Data.Mocks;
using Interview.Mocks.Prompts;
using Interview.Playback.Formatting;
using Interview.Web.Interviews.Report;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Verdicts;

/// <summary>A review's form endpoints.</summary>
internal static class RoundReviewEndpoints
{
    /// <summary>The flag in the redirect URL if the round changed after the page was rendered.</summary>
    public const string Stale = "stale";

    /// <summary>The flag in the redirect URL if a pasted reply has no review.</summary>
    public const string Unreadable = "unreadable";

    public static void MapReviews(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/mock/sessions/{id:guid}/review", Review);

    /// <summary>The page anchor of a point or flag.</summary>
    public static string GetAnchor(string mark) => $"mark-{mark.Replace('.', '-')}";

    private static async Task<IResult> Review(
        Guid id,
        [FromForm] string? act,
        [FromForm] string? value,
        RoundReviewEditor reviews,
        MockSessions sessions,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, id, context.RequestAborted) is not { IsAssessed: false })
        {
            return TypedResults.NotFound();
        }

        var reply = FormText.NormalizeLines(value);
        if (act == "reply" && reply.Length > AiReviewParser.MaxLength)
        {
            return new RefusalResult(
                $"A reply can have up to {Numbers.FormatCount(AiReviewParser.MaxLength)} characters.", reply);
        }

        var isDone = await (act switch
        {
            "plan" => reviews.SetPlanned(user, id, value == "on"),
            "reply" => reviews.SaveReply(user, id, reply),
            _ => Task.FromResult(false),
        });
        if (!isDone)
        {
            DraftCleanupMiddleware.Keep(context);
        }

        return TypedResults.LocalRedirect(MockReportEndpoints.GetUrl(id) + GetUrlSuffix(act, isDone));
    }

    private static string GetUrlSuffix(string? act, bool isDone) => (act, isDone) switch
    {
        ("reply", true) => "#assistant",
        ("reply", false) => $"?{Unreadable}=true#assistant",
        ("plan", true) => "#next",
        (not null, false) => $"?{Stale}=true",
        _ => "",
    };
}
