using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Web.Features.Scenarios.Pictures.Ring;

/// <summary>The picture of nodes and keys in words.</summary>
internal static class RingText
{
    /// <summary>The shares before, and after the run what moves under each way to place keys.</summary>
    public static string Of(Settings settings, ImmutableArray<KeyPlacement> ways, bool hasRun)
    {
        var before = ways[0].SharesBefore;
        var nodes = $"With {ways[0].Name}, the fullest of {before.Length} nodes has {Percent(before.Max())} of keys, "
            + $"and the emptiest {Percent(before.Min())}.";
        if (!hasRun)
        {
            return nodes;
        }

        var after = ways[0].SharesAfter;
        var change = settings.Text("change") == "add" ? $"n{before.Length} is added" : $"n{after.Length} is removed";
        var moves = string.Join("; ", ways.Select(way => $"by {way.Name} {way.Moved} of {way.Keys.Length} move"));
        return $"{nodes} When {change}, the fullest has {Percent(after.Max())} and the emptiest "
            + $"{Percent(after.Min())}. Of the keys drawn: {moves}.";
    }

    public static string Percent(double share) => share.ToString("0.0%", CultureInfo.InvariantCulture);

    /// <summary>The share of a node; none where it is not there.</summary>
    public static string ShareOf(ImmutableArray<double> shares, int node) =>
        node < shares.Length ? Percent(shares[node]) : "–";
}
