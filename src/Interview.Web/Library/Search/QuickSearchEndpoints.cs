using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Library.Search;

/// <summary>Serves the search dialog's results as an HTML fragment.</summary>
internal static class QuickSearchEndpoints
{
    public static void MapQuickSearch(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/search/results", IResult (string? q, HttpContext context) =>
            new RazorComponentResult<QuickSearchResults>(new
            {
                Text = TrimAndTruncate(q),
                Learner = context.User.GetVisitorId(),
            }));

    private static string TrimAndTruncate(string? text)
    {
        var trimmed = text?.Trim() ?? "";
        return trimmed[..Math.Min(trimmed.Length, SearchQuery.MaxTextLength)];
    }
}
