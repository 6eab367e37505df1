using System.Collections.Immutable;
using Interview.Simulation.Histories.Sessions;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>Ten reads of a count that grows by 1 a second, the first of them at second 10.</summary>
/// <remarks>
/// At second t, a replica with lag d returns t - d. A drop is a read that returns less than the previous read. With
/// random routing, the sampled run always has a drop if one is possible.
/// </remarks>
public sealed class MonotonicReadsModel
{
    internal const int Reads = 10;
    internal const int Start = 10;

    /// <summary>With failover, the last read (counted from 0) that A answers.</summary>
    private const int LastBeforeFailover = 5;

    private readonly int[] _lags;

    public MonotonicReadsModel(Settings settings, ulong seed)
    {
        _lags = [settings.Whole(MonotonicReadsScenario.LagOfA), settings.Whole(MonotonicReadsScenario.LagOfB)];
        IntervalSeconds = settings.Whole(MonotonicReadsScenario.Every);
        Routing = settings.Text(MonotonicReadsScenario.Routing);
        var random = new Xoshiro256(seed);
        do
        {
            Shown = [.. Route(random)];
        }
        while (IsRandom && CanPairDrop && Drops == 0);
        Verdict = SessionGuarantees.Check(
            SessionGuarantee.MonotonicReads,
            [.. Shown.Select(read => SessionOperation.Read("client", "count", read.Value))]);
    }

    /// <summary>The time between two reads, in seconds.</summary>
    public int IntervalSeconds { get; }

    /// <summary>The policy that routes reads to replicas.</summary>
    public string Routing { get; }

    /// <summary>Whether each read goes to a random replica.</summary>
    public bool IsRandom => Routing == MonotonicReadsScenario.Random;

    /// <summary>The reads of this run.</summary>
    public ImmutableArray<CountRead> Shown { get; }

    /// <summary>The result of checking the session for monotonic reads.</summary>
    public SessionVerdict Verdict { get; }

    /// <summary>The counts that the reads show, such as "10, 6, 12".</summary>
    public string Values => string.Join(", ", Shown.Select(read => read.Value));

    /// <summary>The number of reads in this run that return less than the previous read.</summary>
    public int Drops => Shown.Zip(Shown.Skip(1)).Count(pair => pair.Second.Value < pair.First.Value);

    /// <summary>The difference between the replicas' lags, in seconds.</summary>
    public int LagDifference => Math.Abs(_lags[0] - _lags[1]);

    /// <summary>Whether reading the staler replica right after the fresher one returns a lower count.</summary>
    public bool CanPairDrop => LagDifference > IntervalSeconds;

    /// <summary>Returns a replica's lag, in seconds.</summary>
    internal int GetLag(int replica) => _lags[replica];

    private IEnumerable<CountRead> Route(Xoshiro256 random)
    {
        var highest = 0;
        for (var i = 0; i < Reads; i++)
        {
            var second = Start + (i * IntervalSeconds);
            var asked = Routing switch
            {
                MonotonicReadsScenario.Random => random.Below(2),
                MonotonicReadsScenario.Sticky => 0,
                MonotonicReadsScenario.StickyFailover => i <= LastBeforeFailover ? 0 : 1,
                _ => i % 2,
            };
            var isBehind = Routing == MonotonicReadsScenario.MaxPosition && second - _lags[asked] < highest;
            var responder = isBehind ? 1 - asked : asked;
            highest = Math.Max(highest, second - _lags[responder]);
            yield return new CountRead(second, asked, responder, second - _lags[responder]);
        }
    }
}
