using Interview.Data.Bookmarks;
using Interview.Data.Visitors;
using Interview.Web.Features.Accounts.Forms;
using Interview.Web.Features.Search;
using Interview.Web.Features.Visitors;

namespace Interview.Web.Features.Bookmarks;

/// <summary>The form around bookmarks and read marks, wherever it stands.</summary>
internal static class KeepForms
{
    public static void MapKeeping(this IEndpointRouteBuilder routes) => routes.MapPost("/bookmarks/change", Change);

    private static async Task<IResult> Change(
        IFormCollection form,
        BankSearch bank,
        OwnSearch own,
        KeptItems kept,
        VisitorAccounts visitors,
        HttpContext context)
    {
        // Only what there is can be kept: anyone can send any name, of any length.
        var mine = await own.Of(context.User.VisitorId(), context.RequestAborted);
        string[] items = [.. form["item"].OfType<string>().Distinct(StringComparer.Ordinal).Where(item =>
            (bank.Named(item) ?? mine.Named(item)) is not null)];
        if (items.Length == 0)
        {
            return TypedResults.NotFound();
        }

        var user = await context.EnsureVisitor(visitors);
        if (form["bookmark"].ToString() is { Length: > 0 } bookmark)
        {
            await kept.Bookmark(user, items[0], bookmark == "on");
        }

        if (form["read"].ToString() is { Length: > 0 } read)
        {
            await kept.MarkRead(user, items, read == "on");
        }

        return TypedResults.LocalRedirect(LocalAddress.Or(form["returnUrl"], "/bookmarks"));
    }
}
