using Interview.Playback.Drawing;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Says how many shards or machines a box needs.</summary>
internal static class NeedText
{
    public static bool IsUnsized(BoxResult result) => result.Box is { Shards: null } or { Copies: null };

    /// <summary>Names the data or the bandwidth, too, if that's what decides the need.</summary>
    public static string DescribeNeed(BoxResult result)
    {
        var need = $"{result.Box.Name} needs {FormatNeed(result)}";
        var limit = result.Best.Tightest;
        if (limit is { Rule: DesignRule.Space or DesignRule.Bandwidth, Terms: [{ Utilization: > 0 } term] }
            && result.Worst.Tightest.Rule == limit.Rule)
        {
            return $"{need} for {LoadText.FormatAmount(term.Unit, term.Load)}";
        }

        return need;
    }

    public static string DescribeOverload(BoxResult result) => $"{DescribeNeed(result)}. {DescribeSize(result.Box)}";

    public static string DescribeDoubt(BoxResult busiest) => busiest.Worst.Tightest.Rule == DesignRule.HotKey
        ? $"It might fit. You'd have to measure {busiest.Box.Name}."
        : $"It might fit. {DescribeOverload(busiest)}";

    public static string DescribeLargestNeed(DesignRun run) =>
        run.Boxes.MaxBy(result => result.Worst.Need) is { Worst.Need: > 1 } largest
            ? $"Of the boxes without a size, {largest.Box.Name} needs the most: {FormatNeed(largest)}."
            : "No box on a path has a size to check.";

    /// <summary>The shards or machines that a box needs, from the best case to the worst.</summary>
    private static string FormatNeed(BoxResult result)
    {
        var most = Prose.FormatCount(result.Worst.Need, LoadText.GetSizeUnit(result.Box));
        return result.Best.Need == result.Worst.Need ? most : $"{Prose.FormatNumber(result.Best.Need)} to {most}";
    }

    private static string DescribeSize(DesignBox box)
    {
        if (box.IsSingleServer)
        {
            return "You drew one.";
        }

        var count = box.Kind == BoxKind.Service ? box.Copies : box.Shards;
        return $"It has {Prose.FormatNumber(count ?? 0)}.";
    }
}
