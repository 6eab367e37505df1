using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.DataTypes;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.LwwSkew;

/// <summary>Two writes of one key, A's at true time 0 and B's a while later, and a merge that keeps one.</summary>
/// <remarks>
/// Times are in units of 10^-12 s, the settings' finest precision, so comparisons are exact. Wall times and version
/// numbers are stored as hybrid timestamps with no logical part, so all three modes share one register.
/// </remarks>
public sealed class LwwSkewModel
{
    private const long TicksPerSecond = 1_000_000_000_000;

    /// <summary>The hybrid clocks' initial value, earlier than any reading in the scenario.</summary>
    private static readonly HybridTime LongAgo = new(-3600 * TicksPerSecond, 0);

    private readonly HybridTime _stampA;
    private readonly HybridTime _stampB;
    private readonly bool _bWinsTies;

    public LwwSkewModel(Settings settings)
    {
        Kind = settings.Text(LwwSkewScenario.Stamp);
        Skew = settings.Number(LwwSkewScenario.Skew);
        Delay = settings.Number(LwwSkewScenario.Delay);
        HasHeard = settings.IsOn(LwwSkewScenario.Heard);
        (_stampA, _stampB) = Kind switch
        {
            LwwSkewScenario.OneOwner => (new HybridTime(1, 0), new HybridTime(2, 0)),
            LwwSkewScenario.Hybrid => HybridStamps(),
            _ => (new HybridTime(ReadingOfA, 0), new HybridTime(ReadingOfB, 0)),
        };

        _bWinsTies = settings.Text(LwwSkewScenario.Tie) == LwwSkewScenario.HigherId;
        Survivor = OutranksA(_stampB) ? "B" : "A";
        Tries = [.. ListTries(settings.Whole(LwwSkewScenario.Tries))];
    }

    /// <summary>B's writes, up to the first one that's kept.</summary>
    public ImmutableArray<LwwTry> Tries { get; }

    public string Kind { get; }

    public decimal Skew { get; }

    public decimal Delay { get; }

    /// <summary>Whether a message from A reached B between the two writes.</summary>
    public bool HasHeard { get; }

    /// <summary>Whether one node owns the key and numbers its writes.</summary>
    public bool HasOwner => string.Equals(Kind, LwwSkewScenario.OneOwner, StringComparison.Ordinal);

    /// <summary>Whose write the merge keeps.</summary>
    public string Survivor { get; }

    public bool LaterSurvives => string.Equals(Survivor, "B", StringComparison.Ordinal);

    public bool AreEqual => _stampA == _stampB;

    /// <summary>Whether the physical clocks alone decide which write wins.</summary>
    public bool IsByClocks => Kind switch
    {
        LwwSkewScenario.OneOwner => false,
        LwwSkewScenario.Hybrid => !HasHeard,
        _ => true,
    };

    /// <summary>The number of seconds after A's write during which a write by B is lost.</summary>
    public decimal LossWindow => IsByClocks ? Math.Max(0, Skew) : 0;

    public string StampA => FormatStamp(_stampA);

    public string StampB => FormatStamp(_stampB);

    private long ReadingOfA => new PhysicalClock(Ticks(Skew)).Read(0);

    private long ReadingOfB => new PhysicalClock(0).Read(Ticks(Delay));

    internal static string FormatSeconds(decimal seconds) => ProseNumber.Of(seconds, 12);

    private bool OutranksA(HybridTime stampOfB)
    {
        var tieRankOfA = _bWinsTies ? 1 : 2;
        var tieRankOfB = _bWinsTies ? 2 : 1;
        var writeOfA = new LwwRegister<string, (HybridTime, int)>("A", (_stampA, tieRankOfA));
        return writeOfA.Write("B", (stampOfB, tieRankOfB)).Value == "B";
    }

    private IEnumerable<LwwTry> ListTries(int maxTries)
    {
        var last = new LwwTry(Delay, StampB, LaterSurvives);
        yield return last;
        for (var number = 2; number <= maxTries && !last.Survives; number++)
        {
            // By now, B has merged A's write, so a hybrid clock has seen its timestamp.
            var reading = Ticks(number * Delay);
            var stamp = Kind == LwwSkewScenario.Hybrid
                ? _stampB.Receive(ReadingOfB, _stampA).Tick(reading)
                : new HybridTime(reading, 0);
            last = new LwwTry(number * Delay, FormatStamp(stamp), OutranksA(stamp));
            yield return last;
        }
    }

    private (HybridTime A, HybridTime B) HybridStamps()
    {
        var a = LongAgo.Tick(ReadingOfA);
        var b = HasHeard ? LongAgo.Receive(ReadingOfB, a) : LongAgo;
        return (a, b.Tick(ReadingOfB));
    }

    private string FormatStamp(HybridTime stamp) => Kind switch
    {
        LwwSkewScenario.OneOwner => $"version {stamp.Wall}",
        LwwSkewScenario.Hybrid => $"({FormatSeconds(stamp.Wall / (decimal)TicksPerSecond)} s, {stamp.Logical})",
        _ => $"{FormatSeconds(stamp.Wall / (decimal)TicksPerSecond)} s",
    };

    private static long Ticks(decimal seconds) => (long)(seconds * TicksPerSecond);
}

/// <summary>One of B's writes.</summary>
/// <param name="At">The true time of the write, in seconds.</param>
public sealed record LwwTry(decimal At, string Stamp, bool Survives);
