using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Hashing;
using Interview.Simulation.Formulas.Sharding;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.HotKey;

/// <summary>The load on each shard, given each key's share of requests and its placement.</summary>
/// <remarks>
/// The key of rank i is on shard mix(i) modulo S in every run, where mix is <see cref="SplitMix64.Mix"/>. Shards are
/// numbered starting from the top key's shard. A hot key's sub-keys or copies go to the least loaded shards.
/// </remarks>
public sealed class ShardLoads
{
    /// <summary>The most keys that a remedy can cover. The load of all less popular keys is cached.</summary>
    private const int MaxHotKeys = 100;

    private static readonly LastValueCache<int, HashRing> Rings = new();
    private static readonly LastValueCache<(ZipfLaw, HashRing?, int Shards), double[]> TailLoads = new();

    private readonly HotKeyModel _model;
    private readonly HashRing? _ring;

    /// <summary>The number of shards that are reserved for one hot key each. They come first.</summary>
    private readonly int _dedicated;

    /// <summary>Each shard's share of requests, excluding the hot keys.</summary>
    private readonly double[] _otherKeyLoads;
    private readonly double[] _hotKeyLoads;

    /// <summary>For each hot key, the shard of each sub-key, or of the key itself if it isn't split.</summary>
    private readonly List<int[]> _subKeyShards = [];

    public ShardLoads(HotKeyModel model)
    {
        _model = model;
        _hotKeyLoads = new double[model.Shards];
        _dedicated = model.Remedy == "dedicated" ? model.HotKeys : 0;
        _ring = model.Remedy == "ring" ? Rings.GetOrCreate(model.Shards, CreateRing) : null;
        var tail = TailLoads.GetOrCreate((model.Law, _ring, model.Shards - _dedicated), SumTail);
        _otherKeyLoads = [.. new double[_dedicated], .. tail];
        for (var rank = model.HotKeys + 1; rank <= MaxHotKeys; rank++)
        {
            _otherKeyLoads[GetShard(rank)] += model.Law.ShareOf(rank);
        }

        for (var rank = 1; rank <= model.HotKeys; rank++)
        {
            var byLoad = Enumerable.Range(0, model.Shards).OrderBy(GetTotalLoad).Take(model.Parts).ToArray();
            var leastLoaded = Enumerable.Range(0, model.Parts).Select(part => byLoad[part % model.Shards]);
            _subKeyShards.Add(model.Parts == 1 ? [GetShard(rank)] : [.. leastLoaded]);
            foreach (var shard in _subKeyShards[^1])
            {
                _hotKeyLoads[shard] += model.Law.ShareOf(rank) * (1 - model.Absorbed) / model.Parts;
            }
        }

        Hottest = Enumerable.Range(0, model.Shards).MaxBy(GetTotalLoad);
    }

    /// <summary>The zero-based index of the busiest shard.</summary>
    public int Hottest { get; }

    /// <summary>How many shards a request reaches, on average.</summary>
    public double ShardsPerRequest =>
        Enumerable.Range(0, _model.Shards).Sum(shard => GetOtherKeysLoad(shard) + GetHotKeyLoad(shard))
        + (_model.Scattered * _model.Shards);

    /// <summary>The share of all requests, from 0 to 1, that the hottest shard gets.</summary>
    public Explained<double> HottestShare
    {
        get
        {
            var hot = GetHotKeyLoad(Hottest);
            var rest = GetOtherKeysLoad(Hottest) + _model.Scattered;

            // A sum of many shares can be off in its last digit.
            var share = Math.Min(1, hot + rest);
            return new(share,
            [
                new("The hottest shard's traffic from hot keys.", Figure.Percent(hot, 4)),
                new("The rest of its traffic.", Figure.Percent(rest, 4)),
                new(
                    "The sum of the two.",
                    $"{Figure.Percent(hot, 4)} + {Figure.Percent(rest, 4)} = {Figure.Percent(share, 2)}"),
            ]);
        }
    }

    /// <summary>Returns the zero-based shard of a key.</summary>
    /// <param name="rank">The key's rank, from 1.</param>
    internal int GetShard(int rank)
    {
        if (rank <= _dedicated)
        {
            return rank - 1;
        }

        var hashedShards = _model.Shards - _dedicated;
        var offsetFromTopKey = (FindOwner(rank) + hashedShards - FindOwner(1)) % hashedShards;
        return _dedicated + offsetFromTopKey;
    }

    /// <summary>Returns the zero-based shard of one of a hot key's sub-keys.</summary>
    /// <param name="part">Which sub-key, from 0.</param>
    internal int ShardOfPart(int rank, int part) => _subKeyShards[rank - 1][part];

    /// <summary>Estimates the hottest shard's share by sampling requests.</summary>
    internal Estimate Sample(int trials, Xoshiro256 random) => Draw.Share(trials, () =>
    {
        if (IsScattered(random))
        {
            return true;
        }

        var rank = _model.Law.Draw(random);
        if (rank > _model.HotKeys)
        {
            return GetShard(rank) == Hottest;
        }

        if (random.Happens(_model.Absorbed))
        {
            return false;
        }

        var part = random.Below(_model.Parts);
        return ShardOfPart(rank, part) == Hottest;
    });

    /// <summary>Returns the share of all requests that a shard receives for keys other than the hot keys.</summary>
    public double GetOtherKeysLoad(int shard) => _otherKeyLoads[shard] * (1 - _model.Scattered);

    /// <summary>Returns the share of all requests that a shard receives for the hot keys.</summary>
    public double GetHotKeyLoad(int shard) => _hotKeyLoads[shard] * (1 - _model.Scattered);

    /// <summary>Draws whether a request lacks the shard key. If none does, it uses up no random number.</summary>
    internal bool IsScattered(Xoshiro256 random) => _model.Scattered > 0 && random.Happens(_model.Scattered);

    private double GetTotalLoad(int shard) => _otherKeyLoads[shard] + _hotKeyLoads[shard];

    private int FindOwner(int rank)
    {
        var hash = SplitMix64.Mix((ulong)rank);
        return _ring?.GetOwner(new UInt128(hash, 0)) ?? (int)(hash % (ulong)(_model.Shards - _dedicated));
    }

    private HashRing CreateRing() =>
        new([.. Enumerable.Range(0, _model.Shards).Select(shard => $"n{shard}")], pointsPerNode: 100, Md5Position.Of);

    private double[] SumTail()
    {
        var loads = new double[_model.Shards - _dedicated];
        for (var rank = MaxHotKeys + 1; rank <= _model.Law.Keys; rank++)
        {
            loads[FindOwner(rank)] += _model.Law.ShareOf(rank);
        }

        // Shards are numbered starting from the top key's shard.
        var first = FindOwner(1);
        return [.. loads[first..], .. loads[..first]];
    }
}
