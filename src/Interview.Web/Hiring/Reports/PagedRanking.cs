using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Hiring.Reports;

/// <summary>
/// One page of a ranking. Scores are computed rather than stored, so all candidates are ranked first.
/// </summary>
/// <param name="Rows">The candidates on it.</param>
/// <param name="Number">Its number, from 1.</param>
/// <param name="Count">How many pages there are.</param>
internal sealed record PagedRanking(ImmutableArray<RankingRow> Rows, int Number, int Count)
{
    /// <summary>Returns the requested page, or the last page if the number is too high.</summary>
    public static PagedRanking Of(ImmutableArray<RankingRow> rows, string? page)
    {
        var count = Pager.CountPages(rows.Length, Candidates.PageSize);
        var number = Math.Min(Pager.ParsePage(page), count);
        return new([.. rows.Skip((number - 1) * Candidates.PageSize).Take(Candidates.PageSize)], number, count);
    }

    /// <summary>The URL of a page, given the first page's URL.</summary>
    public static string GetPageUrl(string first, int page) =>
        page == 1 ? first : QueryHelpers.AddQueryString(first, "page", $"{page}");
}
