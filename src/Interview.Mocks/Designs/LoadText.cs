using Interview.Playback.Drawing;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Formats loads, sizes, and the arithmetic of a limit.</summary>
public static class LoadText
{
    /// <summary>A term below this share of its sum is left out of the arithmetic.</summary>
    private const double MinTermShare = 1.0 / 30;

    internal static string GetSizeUnit(DesignBox box) => box.Kind switch
    {
        BoxKind.Service => "machine",
        BoxKind.Queue => "partition",
        _ => "shard",
    };

    public static string FormatRange(LoadUnit unit, Bounds<double> range) =>
        $"{FormatAmount(unit, range.Worst)} to {FormatAmount(unit, range.Best)}{GetSuffix(unit)}";

    public static string FormatWait(double seconds)
    {
        var (unit, length) = seconds switch
        {
            >= 2 * TimeSpan.SecondsPerDay => ("day", TimeSpan.SecondsPerDay),
            >= 2 * TimeSpan.SecondsPerHour => ("hour", TimeSpan.SecondsPerHour),
            >= 2 * TimeSpan.SecondsPerMinute => ("minute", TimeSpan.SecondsPerMinute),
            _ => ("second", 1),
        };
        return Prose.FormatCount(Math.Round(seconds / length), unit);
    }

    internal static string FormatPercent(double share) =>
        share < 0.01 ? "under 1%" : $"{Prose.FormatNumber(Math.Round(100 * share))}%";

    public static string FormatAmount(LoadUnit unit, double amount) => (unit, amount) switch
    {
        (LoadUnit.Bandwidth, >= 1e12) => $"{Prose.FormatNumber(Math.Round(amount / 1e12, 1))} Tbit/s",
        (LoadUnit.Bandwidth, _) => $"{Prose.FormatNumber(amount / 1e9)} Gbit/s",
        (LoadUnit.Bytes, >= 1e15) => $"{Prose.FormatNumber(amount / 1e15)} PB",
        (LoadUnit.Bytes, >= 1e12) => $"{Prose.FormatNumber(amount / 1e12)} TB",
        (LoadUnit.Bytes, _) => $"{Prose.FormatNumber(amount / 1e9)} GB",
        _ => Prose.FormatNumber(amount),
    };

    internal static string FormatLimit(DesignBox box, BoxLoad load)
    {
        var limit = load.Tightest;
        var batched = load.IsBatched ? " batched" : "";
        var terms = limit.Terms.Where(term => term.Utilization >= MinTermShare * limit.Utilization).Select(term =>
        {
            var isPerShard = box.Kind != BoxKind.Service && term.Unit != LoadUnit.Read;
            var machines = Prose.FormatCount(term.Machines, isPerShard ? GetSizeUnit(box) : "machine");
            var demand = $"{FormatAmount(term.Unit, term.Load)}{batched}{GetSuffix(term.Unit)}";
            return $"{demand} ÷ ({machines} × {FormatAmount(term.Unit, term.Capacity)})";
        });
        var result = limit.Utilization switch
        {
            < 0.01 => "< 1%",
            > 1 and < 1.01 => "> 100%",
            var share => $"≈ {FormatPercent(share)}",
        };
        return $"{string.Join(" + ", terms)} {result}";
    }

    private static string GetSuffix(LoadUnit unit) => unit switch
    {
        LoadUnit.Read => " reads/s",
        LoadUnit.Write => " writes/s",
        LoadUnit.Key => " writes/s to one key",
        LoadUnit.Connections => " connections",
        _ => "",
    };
}
