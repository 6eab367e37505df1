using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.ShuffleSharding;

/// <summary>The assignment of servers to tenants, and the impact when one tenant crashes all of its own.</summary>
public sealed class TenantShards(Settings settings)
{
    private const int MaxShown = 10;

    public int Servers { get; } = settings.Whole(ShuffleShardingScenario.Servers);

    public string Assignment { get; } = settings.Text(ShuffleShardingScenario.Assignment);

    public bool Retries { get; } = settings.IsOn(ShuffleShardingScenario.Retry);

    /// <summary>The number of servers per tenant.</summary>
    public int Size =>
        Assignment == ShuffleShardingScenario.All ? Servers : settings.Whole(ShuffleShardingScenario.Size);

    /// <summary>
    /// How many different shards there are; with fixed groups, servers that are left over stay unused.
    /// </summary>
    public long Shards => IsShuffled ? Choose(Servers, Size) : Servers / Size;

    public Fraction LoseAll => Fraction.Of(1, Shards);

    /// <summary>The share of tenants that lose at least one server.</summary>
    public Fraction LoseAny => IsShuffled ? Fraction.Of(Shards - Choose(Servers - Size, Size), Shards) : LoseAll;

    /// <summary>The share of tenants whose requests fail.</summary>
    public Fraction Failing => Retries ? LoseAll : LoseAny;

    /// <summary>The number of servers in the trace.</summary>
    public int Shown => Math.Min(Servers, MaxShown);

    /// <summary>The zero-based servers of four example tenants. The first tenant causes the crashes.</summary>
    public ImmutableArray<ImmutableArray<int>> Examples
    {
        get
        {
            var size = Math.Min(Size, Shown);

            // The second tenant shares the first one's fixed group or, if shuffled, its last server (unless it has
            // only one). Shards wrap around at the last server in use.
            int[] starts = IsShuffled ? [0, Math.Max(1, size - 1), size + 1, (2 * size) + 1] : [0, 0, size, 2 * size];
            var serversInUse = IsShuffled ? Shown : Shown / size * size;
            return [.. starts.Select(ShardFrom)];

            ImmutableArray<int> ShardFrom(int start) =>
                [.. Enumerable.Range(start, size).Select(server => server % serversInUse)];
        }
    }

    private bool IsShuffled => Assignment == ShuffleShardingScenario.Shuffled;

    /// <summary>Returns the binomial coefficient, or 0 if there aren't enough items to choose from.</summary>
    private static long Choose(int total, int count)
    {
        var ways = 1L;
        for (var taken = 0; taken < count; taken++)
        {
            ways = ways * Math.Max(0, total - taken) / (taken + 1);
        }

        return ways;
    }
}
