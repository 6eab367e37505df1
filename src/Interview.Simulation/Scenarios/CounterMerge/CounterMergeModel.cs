using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Scenarios.CounterMerge;

/// <summary>Two replicas that increment a counter independently, then merge in one of three ways.</summary>
public sealed class CounterMergeModel
{
    private const int SharedEntry = 0; // Both replicas keep the initial value in this entry, so that it counts once.
    private const int ReplicaA = 1;
    private const int ReplicaB = 2;
    private const int MaxRepeats = 3;

    public CounterMergeModel(Settings settings)
    {
        Start = settings.Whole(CounterMergeScenario.Start);
        AddedByA = settings.Whole(CounterMergeScenario.AddedByA);
        AddedByB = settings.Whole(CounterMergeScenario.AddedByB);
        Kind = settings.Text(CounterMergeScenario.Merge);
        IsANewer = string.Equals(settings.Text(CounterMergeScenario.Newer), "a", StringComparison.Ordinal);
        Repeats = settings.Whole(CounterMergeScenario.Repeats);
        (ValuesOfA, ValuesOfB, Outcomes) = Kind switch
        {
            CounterMergeScenario.Lww => MergeLww(),
            CounterMergeScenario.AddStates => SimulateMerges(
                Start + AddedByA, Start + AddedByB, (own, other) => own + other, sum => sum),
            _ => MergePerReplica(),
        };
    }

    public long Start { get; }

    public long AddedByA { get; }

    public long AddedByB { get; }

    public string Kind { get; }

    public bool IsANewer { get; }

    public int Repeats { get; }

    public long Expected => Start + AddedByA + AddedByB;

    /// <summary>What A shows before its merges and after each.</summary>
    public ImmutableArray<long> ValuesOfA { get; }

    /// <summary>What B shows before its merges and after each.</summary>
    public ImmutableArray<long> ValuesOfB { get; }

    /// <summary>Every value that A can show, smallest first.</summary>
    public ImmutableArray<long> Outcomes { get; }

    public long A => ValuesOfA[^1];

    public long B => ValuesOfB[^1];

    public FormulaStep StepOfA => GetStep("A", "B", ValuesOfA, ValuesOfB[0], AddedByA);

    public FormulaStep StepOfB => GetStep("B", "A", ValuesOfB, ValuesOfA[0], AddedByB);

    private (ImmutableArray<long> OfA, ImmutableArray<long> OfB, ImmutableArray<long> Outcomes) MergeLww() =>
        SimulateMerges(
            new LwwRegister<long, Stamp>(Start + AddedByA, new Stamp(IsANewer ? 2 : 1, ReplicaA)),
            new LwwRegister<long, Stamp>(Start + AddedByB, new Stamp(IsANewer ? 1 : 2, ReplicaB)),
            (own, other) => own.Merge(other),
            register => register.Value);

    private (ImmutableArray<long> OfA, ImmutableArray<long> OfB, ImmutableArray<long> Outcomes) MergePerReplica()
    {
        var start = PNCounter.Zero.Add(SharedEntry, Start);
        return SimulateMerges(
            start.Add(ReplicaA, AddedByA),
            start.Add(ReplicaB, AddedByB),
            (own, other) => own.Merge(other),
            counter => counter.Value);
    }

    private (ImmutableArray<long> OfA, ImmutableArray<long> OfB, ImmutableArray<long> Outcomes) SimulateMerges<T>(
        T a, T b, Func<T, T, T> merge, Func<T, long> value)
    {
        var valuesOfA = ValuesAfterMerges(a, b, Repeats);
        var valuesOfB = ValuesAfterMerges(b, a, Repeats);

        // B may send its state before or after it has merged in A's. Index 0 is A's value before any merge.
        var sentBefore = ValuesAfterMerges(a, b, MaxRepeats)[1..];
        var sentAfter = ValuesAfterMerges(a, merge(b, a), MaxRepeats)[1..];
        return (valuesOfA, valuesOfB, [.. sentBefore.Concat(sentAfter).Distinct().Order()]);

        ImmutableArray<long> ValuesAfterMerges(T own, T received, int times)
        {
            var shown = ImmutableArray.CreateBuilder<long>();
            shown.Add(value(own));
            for (var i = 0; i < times; i++)
            {
                own = merge(own, received);
                shown.Add(value(own));
            }

            return shown.ToImmutable();
        }
    }

    private FormulaStep GetStep(string own, string other, ImmutableArray<long> values, long received, long added) =>
        Kind switch
        {
            CounterMergeScenario.Lww => new FormulaStep(
                $"The state with the later timestamp wins, and it comes from {(IsANewer ? "A" : "B")}",
                $"{values[^1]} of {values[0]} and {received}"),
            CounterMergeScenario.AddStates => new FormulaStep(
                $"Each merge adds {other}'s state, including the initial value, to {own}'s",
                $"{values[0]} + {Repeats} x {received} = {values[^1]}"),
            _ => new FormulaStep(
                $"The initial value, plus the highest count seen for {own} and for {other}",
                $"{Start} + {added} + {received - Start} = {values[^1]}"),
        };
}
