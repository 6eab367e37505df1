using System.Collections.Immutable;
using Interview.Data.Teams.Lines;
using Interview.Data.Teams.Reports;
using Interview.Web.Hiring.PassingScores;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

public sealed partial class RankingTable
{
    [Parameter, EditorRequired] public required ImmutableArray<RankingRow> Rows { get; set; }
    [Parameter, EditorRequired] public required ScoreScale Scale { get; set; }

    /// <summary>The scores of the trial group.</summary>
    [Parameter] public ImmutableArray<double> Colleagues { get; set; } = [];

    /// <summary>The sort order, or null if the user can't change it.</summary>
    [Parameter] public RankingQuery? Query { get; set; }

    /// <summary>The URL prefix of candidate reports, or null if the user can't view them.</summary>
    [Parameter] public string? Address { get; set; }

    /// <summary>The selected candidates, or null if the user can't make decisions.</summary>
    [Parameter] public IReadOnlyCollection<Guid>? Selected { get; set; }

    /// <summary>The candidates with an answer that matches a model answer.</summary>
    [Parameter] public IReadOnlySet<Guid>? Flagged { get; set; }

    private bool IsSortedByScore => Query is null or { Order: RankingOrder.Score };

    private bool IsGrouped => Scale.Line is not null && IsSortedByScore;

    private bool HasGradedCandidates => Rows.Any(row => !row.Candidate.NeedsReview);

    /// <summary>The rows under each heading. An ungrouped table has one group, without a heading.</summary>
    private IEnumerable<IGrouping<(string Label, string Advice), RankingRow>> Groups =>
        Rows.GroupBy(row => IsGrouped ? GetHeading(row.Candidate) : default);

    private static (string Label, string Advice) GetHeading(RankedCandidate candidate) => candidate.HasWithdrawn
        ? ("Withdrew", "")
        : (ScoreScaleText.GetLabel(candidate.Group), ScoreScaleText.GetAdvice(candidate.Group));

    private static bool IsSelectable(RankedCandidate candidate) =>
        candidate is { HasWithdrawn: false, IsForReader: false, NeedsScorecard: false };

    private static bool IsUndecided(RankingRow row) => IsSelectable(row.Candidate)
        && row.Candidate is { Decision: Decision.Open, NeedsReview: false, ReopenedMinutes: null };

    private bool CanSelectUndecided(IEnumerable<RankingRow> rows) => Selected is not null && rows.Any(IsUndecided);

    private string? GetSortDirection(RankingOrder order)
    {
        if (Query?.Order != order)
        {
            return null;
        }

        return order == RankingOrder.Score ? "descending" : "ascending";
    }
}
