using System.Collections.Immutable;
using Interview.Data.Teams.Reports;
using Interview.Questions.Kinds.Open;
using Interview.Web.Components.Kit.Charts;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>The figures of an assessment.</summary>
public sealed class AssessmentOverview
{
    /// <summary>Works out the figures.</summary>
    /// <param name="ranking">Everybody whose attempt is over, the best first.</param>
    /// <param name="times">How long they took.</param>
    /// <param name="items">What their answers say about the questions.</param>
    public AssessmentOverview(
        IReadOnlyCollection<RankedCandidate> ranking, IEnumerable<TimeSpan> times, ImmutableArray<ItemReport> items)
    {
        var takesMarks = items.Any(item => item.Question is OpenQuestion);
        Rows = [.. ranking.Select(one => new RankingRow(one, CandidateStep.Of(one, takesMarks)))];
        Highest = ranking.Select(one => one.Highest).DefaultIfEmpty().Max();
        Unmarked = ranking.Count(one => one.NeedsReview);
        MedianPoints = Unmarked == 0 ? Median(ranking.Select(one => one.Points)) : null;
        MedianMinutes = Median(times.Select(time => time.TotalMinutes));
        ToReview = [.. items.Where(item => ItemConcern.Of(item) is not null)];
        Misscored = [.. items.Where(item => item.Misscored > 0)];
        Spread = ScoreSpread.Of(ranking);
    }

    /// <summary>The candidates, the best first.</summary>
    public ImmutableArray<RankingRow> Rows { get; }

    /// <summary>The most points that there are.</summary>
    public double Highest { get; }

    /// <summary>How many candidates have answers without a mark that the reader can see.</summary>
    public int Unmarked { get; }

    /// <summary>The points that half of the candidates reach; null until all have all marks.</summary>
    public double? MedianPoints { get; }

    /// <summary>The time that half of the candidates took at most; null without candidates.</summary>
    public double? MedianMinutes { get; }

    /// <summary>The questions that need another look; those whose key may be wrong come first.</summary>
    public ImmutableArray<ItemReport> ToReview { get; }

    /// <summary>The questions whose answers an earlier version scored wrongly.</summary>
    public ImmutableArray<ItemReport> Misscored { get; }

    /// <summary>How the scores spread.</summary>
    public BarPlot Spread { get; }

    private static double? Median(IEnumerable<double> values)
    {
        var sorted = values.Order().ToList();
        return sorted.Count == 0 ? null : (sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2;
    }
}
