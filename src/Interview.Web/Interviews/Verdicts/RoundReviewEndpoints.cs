using System.Globalization;
using Interview.Data.Mocks;
using Interview.Mocks.Verdicts;
using Interview.Web.Interviews.Report;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Verdicts;

/// <summary>A verdict's form endpoints.</summary>
internal static class RoundReviewEndpoints
{
    /// <summary>The flag in the redirect URL if the round changed after the page was rendered.</summary>
    public const string Stale = "stale";

    public static void MapReviews(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/mock/sessions/{id:guid}/review", Review);

    /// <summary>The page anchor of a point or flag.</summary>
    public static string GetAnchor(string mark) => $"mark-{mark.Replace('.', '-')}";

    private static async Task<IResult> Review(
        Guid id,
        [FromForm] string? act,
        [FromForm] string? about,
        [FromForm] string? value,
        RoundReviewEditor reviews,
        MockSessions sessions,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, id, context.RequestAborted) is not { IsAlone: true } session)
        {
            return TypedResults.NotFound();
        }

        var (mark, number) = (about ?? "", ParseNumber(value));
        var isDone = act switch
        {
            "pick" when ParseNumber(about) is { } dive && number is { } level =>
                await reviews.SavePick(user, id, new DivePick(dive, level)),
            "claim" when !string.IsNullOrEmpty(value) => await reviews.Confirm(user, id, mark, value),
            "claim" or "remove" => await reviews.Reject(user, id, mark),
            "undo" => await reviews.Undo(user, id, mark),
            "plan" => await reviews.SetPlanned(user, id, value == "on"),
            null => await reviews.RequestAiReview(user, id, number ?? 0, context),
            _ => false,
        };
        var place = act switch
        {
            _ when !isDone => act is null ? "" : $"?{Stale}=true",
            "plan" => "#next",
            _ when act is null or "pick" || new ReviewLog(session.Events).Result is null => "",
            _ => $"#{GetAnchor(mark)}",
        };
        return TypedResults.LocalRedirect(MockReportEndpoints.GetUrl(id) + place);
    }

    private static int? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;
}
