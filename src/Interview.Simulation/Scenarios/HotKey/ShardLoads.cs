using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Sharding;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.HotKey;

/// <summary>The load on each shard, given each key's share of requests and its placement.</summary>
/// <remarks>
/// The key of rank i is on shard mix(i) modulo S in every run, where mix is <see cref="SplitMix64.Mix"/>. Shards are
/// numbered starting from the hot key's shard. If the hot key is split, its sub-keys go to the least loaded shards.
/// </remarks>
internal sealed class ShardLoads
{
    private readonly ZipfLaw _law;
    private readonly double _absorbed;

    /// <summary>Each shard's share of requests, excluding the hot key.</summary>
    private readonly double[] _others;

    /// <summary>The shard of each sub-key, or of the hot key itself if it isn't split.</summary>
    private readonly int[] _subKeys;

    public ShardLoads(ZipfLaw law, int shards, int parts, double absorbed)
    {
        (_law, _absorbed, _others) = (law, absorbed, new double[shards]);
        for (var rank = 2; rank <= law.Keys; rank++)
        {
            _others[ShardOf(rank)] += law.ShareOf(rank);
        }

        var byLoad = Enumerable.Range(0, shards).OrderBy(shard => _others[shard]).ToArray();
        _subKeys = parts == 1 ? [0] : [.. Enumerable.Range(0, parts).Select(part => byLoad[part % shards])];
        Hottest = Enumerable.Range(0, shards).MaxBy(shard => _others[shard] + GetHotKeyLoad(shard));
    }

    /// <summary>The zero-based index of the busiest shard.</summary>
    public int Hottest { get; }

    /// <summary>The share of all requests, from 0 to 1, that the hottest shard gets.</summary>
    public Explained<double> HottestShare
    {
        get
        {
            var (hot, rest) = (GetHotKeyLoad(Hottest), _others[Hottest]);

            // A sum of many shares can be off in its last digit.
            var share = Math.Min(1, hot + rest);
            return new(share,
            [
                new("The hottest shard's traffic from the most popular key.", Figure.Percent(hot, 4)),
                new("Its traffic from its other keys.", Figure.Percent(rest, 4)),
                new(
                    "The sum of the two.",
                    $"{Figure.Percent(hot, 4)} + {Figure.Percent(rest, 4)} = {Figure.Percent(share, 2)}"),
            ]);
        }
    }

    /// <summary>Returns the zero-based shard of a key.</summary>
    /// <param name="rank">The key's rank, from 1.</param>
    public int ShardOf(int rank)
    {
        var shards = (ulong)_others.Length;
        return (int)(((SplitMix64.Mix((ulong)rank) % shards) + shards - (SplitMix64.Mix(1) % shards)) % shards);
    }

    /// <summary>Returns the zero-based shard of one of the hot key's sub-keys.</summary>
    /// <param name="part">Which sub-key, from 0.</param>
    public int ShardOfPart(int part) => _subKeys[part];

    /// <summary>Estimates the hottest shard's share by sampling requests.</summary>
    public Estimate Sample(int trials, Xoshiro256 random) => Draw.Share(trials, () =>
    {
        var rank = _law.Draw(random);
        return rank > 1
            ? ShardOf(rank) == Hottest
            : !random.Happens(_absorbed) && ShardOfPart(random.Below(_subKeys.Length)) == Hottest;
    });

    /// <summary>Returns the share of all requests that a shard receives for keys other than the hot key.</summary>
    public double GetOtherKeysLoad(int shard) => _others[shard];

    /// <summary>Returns the share of all requests that a shard receives for the hot key.</summary>
    public double GetHotKeyLoad(int shard) =>
        _law.ShareOf(1) * (1 - _absorbed) * _subKeys.Count(value => value == shard) / _subKeys.Length;
}
