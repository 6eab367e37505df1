using Interview.Data.Teams.Reports;
using Interview.Web.Components.Kit.Charts;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>How many candidates have which share of the points.</summary>
internal static class ScoreSpread
{
    private const int Bands = 5;

    /// <summary>The fewest candidates whose scores have a spread to look at.</summary>
    public const int PeopleLeast = 5;

    public static BarPlot Of(IEnumerable<RankedCandidate> ranking)
    {
        var people = ranking.CountBy(BandOf).ToDictionary();
        var bars = Enumerable.Range(0, Bands).Reverse().Select(band =>
        {
            var count = people.GetValueOrDefault(band);
            return new Bar(NameOf(band), count, $"{count}");
        });
        return new BarPlot(
            "How the scores spread",
            "Share of the points",
            new Axis("Candidates", "", 0, people.Values.Append(PeopleLeast).Max()),
            [.. bars]);
    }

    private static int BandOf(RankedCandidate one) =>
        one.Highest > 0 ? Math.Min(Bands - 1, (int)(Bands * one.Points / one.Highest)) : 0;

    private static string NameOf(int band) => band == Bands - 1 ? "80 to 100%" : $"{20 * band} to {(20 * band) + 19}%";
}
