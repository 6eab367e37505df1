using System.Collections.Immutable;
using Interview.Data.Teams.Reports;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Hiring.Reports;

/// <summary>The ranking's filter and sort order, as encoded in the URL.</summary>
/// <param name="Path">The page's path.</param>
/// <param name="View">The filter.</param>
/// <param name="Order">The sort order.</param>
public sealed record RankingQuery(string Path, RankingView View, RankingOrder Order)
{
    /// <summary>The URL that applies this filter and sort order.</summary>
    public string Address => QueryHelpers.AddQueryString(Path, new Dictionary<string, string?>(StringComparer.Ordinal)
    {
        ["show"] = View == RankingView.All ? null : FormatEnum(View),
        ["sort"] = Order == RankingOrder.Score ? null : FormatEnum(Order),
    });

    /// <summary>Parses the URL's parameters, ignoring invalid values.</summary>
    public static RankingQuery Parse(string path, string? show, string? sort) =>
        new(path, ParseEnum<RankingView>(show), ParseEnum<RankingOrder>(sort));

    /// <summary>Whether a candidate is in a list.</summary>
    public static bool IsInView(RankingView view, RankingRow row) => view == RankingView.All || row.Next.View == view;

    /// <summary>Filters and sorts the rows.</summary>
    /// <param name="rows">All rows, highest score first.</param>
    public ImmutableArray<RankingRow> Apply(IEnumerable<RankingRow> rows)
    {
        var listed = rows.Where(row => IsInView(View, row));
        return Order switch
        {
            RankingOrder.Name => [.. SortByName(listed)],
            RankingOrder.Next => [.. listed.OrderBy(row => row.Next.View)],
            _ => [.. SortByGroup(listed)],
        };
    }

    private static IEnumerable<RankingRow> SortByName(IEnumerable<RankingRow> rows) => rows
        .OrderBy(row => row.Candidate.Name ?? "", StringComparer.OrdinalIgnoreCase)
        .ThenBy(row => row.Candidate.Number);

    /// <summary>Lists the groups in order, then candidates without a group, and last those who withdrew.</summary>
    private static IEnumerable<RankingRow> SortByGroup(IEnumerable<RankingRow> rows) => rows
        .OrderBy(row => row.Candidate is { HasWithdrawn: true, Group: not null })
        .ThenBy(row => row.Candidate.Group is null)
        .ThenBy(row => row.Candidate.Group);

    private static T ParseEnum<T>(string? text)
        where T : struct, Enum => Enum.GetValues<T>().FirstOrDefault(value => FormatEnum(value) == text);

    private static string FormatEnum<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();
}

/// <summary>Which candidates to list.</summary>
public enum RankingView
{
    /// <summary>All candidates who have finished.</summary>
    All,

    /// <summary>Candidates with answers that need grading.</summary>
    Review,

    /// <summary>Candidates awaiting a decision.</summary>
    Decide,

    /// <summary>Candidates with a decision.</summary>
    Decided,
}

/// <summary>The sort order of a ranking.</summary>
public enum RankingOrder
{
    /// <summary>Highest score first.</summary>
    Score,

    /// <summary>By name, or by number where there is none.</summary>
    Name,

    /// <summary>By next step.</summary>
    Next,
}

/// <summary>A candidate in the list.</summary>
/// <param name="Next">The team's next step for the candidate.</param>
public sealed record RankingRow(RankedCandidate Candidate, CandidateNextStep Next);
