using Interview.Data.Mocks;
using Interview.Mocks.Prompts;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;
using Interview.Playback.Formatting;
using Interview.Web.Interviews.Report;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Verdicts;

/// <summary>The form that adds an assistant's critique to a report.</summary>
internal static class MockReviewEndpoints
{
    /// <summary>The flag in the redirect URL if a pasted reply has no review.</summary>
    public const string Unreadable = "unreadable";

    public static void MapReviews(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/mock/sessions/{id:guid}/review", SaveReply);

    private static async Task<IResult> SaveReply(
        Guid id, [FromForm] string? value, MockSessions sessions, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, id, context.RequestAborted) is null)
        {
            return TypedResults.NotFound();
        }

        var reply = FormText.NormalizeLines(value);
        if (reply.Length > Critique.MaxLength)
        {
            return new RefusalResult(
                $"A reply can have up to {Numbers.FormatCount(Critique.MaxLength)} characters.", reply);
        }

        var report = MockReportEndpoints.GetUrl(id);
        if (string.IsNullOrWhiteSpace(reply) || reply.Contains(CritiquePrompt.Request, StringComparison.Ordinal))
        {
            DraftCleanupMiddleware.Keep(context);
            return TypedResults.LocalRedirect($"{report}?{Unreadable}=true#assistant");
        }

        return await sessions.Add(user, id, _ => [new CritiqueAdded(new Critique(reply))]) switch
        {
            Refusal refusal => new RefusalResult(refusal.Message, reply),
            Done => TypedResults.LocalRedirect($"{report}#assistant"),
        };
    }
}
