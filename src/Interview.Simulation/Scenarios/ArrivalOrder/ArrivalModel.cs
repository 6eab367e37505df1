using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.ArrivalOrder;

/// <summary>A store that receives events 1 to n of one entity. Event i happens at second i.</summary>
internal sealed class ArrivalModel(Settings settings)
{
    /// <summary>Enough samples to estimate the share within two points in a few milliseconds.</summary>
    private const int Trials = 5_000;

    private readonly decimal _skew = settings.Number(ArrivalOrderScenario.Skew);

    public int Events { get; } = settings.Whole(ArrivalOrderScenario.Events);

    public int Device { get; } = settings.Whole(ArrivalOrderScenario.Device);

    public bool IsOffline { get; } = settings.IsOn(ArrivalOrderScenario.Offline);

    public string Store { get; } = settings.Text(ArrivalOrderScenario.Store);

    /// <summary>Returns every possible arrival order, sorted lexicographically.</summary>
    public IEnumerable<ImmutableArray<int>> Orders()
    {
        var events = ImmutableList.CreateRange(UnorderedEvents);
        return Permutations(events).Select(order => IsOffline ? order.Add(Device) : order);
    }

    /// <summary>Delivers the events in the given order and returns the store's outcome.</summary>
    public ArrivalResult Play(ImmutableArray<int> order)
    {
        var kept = 0;
        var applied = 0;
        foreach (var arriving in order)
        {
            if (Replaces(arriving, kept))
            {
                kept = arriving;
                applied++;
            }
        }

        return new ArrivalResult(order, kept, applied);
    }

    /// <summary>Determines whether an arriving event replaces the stored event (0 if there is none).</summary>
    public bool Replaces(int arriving, int kept) => kept == 0 || Store switch
    {
        ArrivalOrderScenario.LastArrival => true,
        ArrivalOrderScenario.WallClock => Clock(arriving) > Clock(kept),
        _ => arriving > kept,
    };

    /// <summary>Formats an event's timestamp: its true time, plus the skew on the second device.</summary>
    public string FormatTimestamp(int number) =>
        Clock(number).ToString("0.############ s", CultureInfo.InvariantCulture);

    public Estimate SampleRight(ulong seed)
    {
        var random = new Xoshiro256(seed);
        var order = UnorderedEvents.ToArray();
        var hits = 0;
        for (var trial = 0; trial < Trials; trial++)
        {
            random.Shuffle(order.AsSpan());
            ImmutableArray<int> arrivals = IsOffline ? [.. order, Device] : [.. order];
            if (Play(arrivals).Final == Events)
            {
                hits++;
            }
        }

        return new Estimate(hits, Trials);
    }

    /// <summary>The events that can arrive in any order. An offline device's event always arrives last.</summary>
    private IEnumerable<int> UnorderedEvents =>
        Enumerable.Range(1, Events).Where(number => !IsOffline || number != Device);

    public decimal Clock(int number) => number == Device ? number + _skew : number;

    private static IEnumerable<ImmutableArray<int>> Permutations(ImmutableList<int> items)
    {
        if (items.IsEmpty)
        {
            return [[]];
        }

        return items.SelectMany(first => Permutations(items.Remove(first)).Select(rest => rest.Insert(0, first)));
    }
}

/// <summary>An arrival order and its outcome.</summary>
/// <param name="Order">The event numbers, in arrival order.</param>
/// <param name="Final">The event that the store ends up with.</param>
/// <param name="Applied">The number of events that the store applied.</param>
internal sealed record ArrivalResult(ImmutableArray<int> Order, int Final, int Applied);
