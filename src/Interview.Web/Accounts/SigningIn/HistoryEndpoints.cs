using Interview.Data.Preferences;
using Interview.Data.Visitors;
using Interview.Web.Accounts.Merging;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>Lets the owner of a personal installation continue a history whose cookie their browser lacks.</summary>
internal static class HistoryEndpoints
{
    public const string Url = "/account/history";

    public static void MapHistory(this IEndpointRouteBuilder routes) => routes.MapPost(Url, Continue);

    private static async Task<IResult> Continue(
        [FromForm] Guid history,
        [FromForm] string? page,
        LocalInstallation installation,
        VisitorHistories histories,
        IFinishedDayKeeper finishedDay,
        SavedSettings settings,
        CookieValidator cookies,
        HttpContext context)
    {
        if (!installation.IsOwner(context))
        {
            return TypedResults.NotFound();
        }

        var current = context.User.GetVisitorId();
        var hasContinued = await finishedDay.Merge(history, current, () => histories.Continue(history, current));
        if (hasContinued)
        {
            cookies.Invalidate(current);
            await context.WriteVisitorCookie(history);
            Appearance.WriteCookie(context, await settings.Get(history));
        }

        return TypedResults.LocalRedirect(page == "/progress" ? page : "/");
    }
}
