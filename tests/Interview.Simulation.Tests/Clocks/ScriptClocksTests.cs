using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Clocks;

namespace Interview.Simulation.Tests.Clocks;

/// <summary>Compares the clocks with an independently computed happened-before relation on random scripts.</summary>
public sealed class ScriptClocksTests
{
    private static readonly Config Many = Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(200);

    [Fact]
    public void Vectors_are_ordered_exactly_as_causes_and_effects() =>
        Prop.ForAll<ulong>(seed =>
        {
            var (script, paths) = Draw(seed);
            var vectors = ScriptClocks.Vectors(script);
            return Pairs(script).All(pair => vectors[pair.I].Compare(vectors[pair.J]) == Expected(script, paths, pair));
        }).Check(Many);

    [Fact]
    public void The_causal_order_of_a_script_is_the_existence_of_a_path() =>
        Prop.ForAll<ulong>(seed =>
        {
            var (script, paths) = Draw(seed);
            var order = CausalOrder.Of(script);
            return Pairs(script).All(pair => order.Compare(pair.I, pair.J) == Expected(script, paths, pair))
                && order.Pairs.Count() == script.Events.Length * (script.Events.Length - 1) / 2;
        }).Check(Many);

    [Fact]
    public void An_effect_has_a_larger_Lamport_number_than_its_cause() =>
        Prop.ForAll<ulong>(seed =>
        {
            var (script, paths) = Draw(seed);
            var lamport = ScriptClocks.Lamport(script);
            return Causes(script, paths).All(pair => lamport[pair.I] < lamport[pair.J]);
        }).Check(Many);

    [Fact]
    public void A_Lamport_number_is_the_length_of_the_longest_chain_of_causes() =>
        Prop.ForAll<ulong>(seed =>
        {
            var (script, paths) = Draw(seed);
            var lamport = ScriptClocks.Lamport(script);
            return Enumerable.Range(0, lamport.Length).All(i =>
                lamport[i] == 1 + Past(script, paths, i).Select(j => lamport[j]).DefaultIfEmpty().Max());
        }).Check(Many);

    [Fact]
    public void An_effect_has_a_larger_hybrid_stamp_than_its_cause() =>
        Prop.ForAll<ulong>(seed =>
        {
            var (script, paths) = Draw(seed);
            var hybrid = ScriptClocks.Hybrid(script);
            return Causes(script, paths).All(pair => hybrid[pair.I] < hybrid[pair.J]);
        }).Check(Many);

    [Fact]
    public void The_wall_part_is_the_largest_reading_in_the_past_and_so_never_behind_the_clock() =>
        Prop.ForAll<ulong>(seed =>
        {
            var (script, paths) = Draw(seed);
            var hybrid = ScriptClocks.Hybrid(script);
            return Enumerable.Range(0, hybrid.Length).All(i =>
                hybrid[i].Wall == Past(script, paths, i).Append(i).Max(j => script.Events[j].Reading!.Value));
        }).Check(Many);

    [Fact]
    public void The_logical_part_is_at_most_the_number_of_earlier_events_with_the_same_wall_part() =>
        Prop.ForAll<ulong>(seed =>
        {
            var (script, paths) = Draw(seed);
            var hybrid = ScriptClocks.Hybrid(script);
            return Enumerable.Range(0, hybrid.Length).All(i =>
                hybrid[i].Logical <= Past(script, paths, i).Count(j => hybrid[j].Wall == hybrid[i].Wall));
        }).Check(Many);

    [Fact]
    public void The_trace_of_a_script_carries_its_vectors() =>
        Prop.ForAll<ulong>(seed =>
        {
            var script = Draw(seed).Script;
            var vectors = ScriptClocks.Vectors(script);
            return EventScriptTrace.Of(script).Events
                .Select(happened => VectorClock.Of(happened.Stamp))
                .SequenceEqual(script.Execution.Select(index => vectors[index]));
        }).Check(Many);

    private static (EventScript Script, HashSet<(string From, string To)> Paths) Draw(ulong seed)
    {
        var drawn = new RandomScript(seed);
        return (EventScript.Parse(drawn.Text), drawn.Paths());
    }

    private static IEnumerable<(int I, int J)> Pairs(EventScript script) =>
        from i in Enumerable.Range(0, script.Events.Length)
        from j in Enumerable.Range(0, script.Events.Length)
        select (i, j);

    private static IEnumerable<(int I, int J)> Causes(EventScript script, HashSet<(string From, string To)> paths) =>
        Pairs(script).Where(pair => paths.Contains((script.Events[pair.I].Name, script.Events[pair.J].Name)));

    private static IEnumerable<int> Past(EventScript script, HashSet<(string From, string To)> paths, int index) =>
        Causes(script, paths).Where(pair => pair.J == index).Select(pair => pair.I);

    private static Causality Expected(
        EventScript script, HashSet<(string From, string To)> paths, (int I, int J) pair)
    {
        var one = script.Events[pair.I].Name;
        var other = script.Events[pair.J].Name;
        if (one == other)
        {
            return Causality.Equal;
        }

        if (paths.Contains((one, other)))
        {
            return Causality.Before;
        }

        if (paths.Contains((other, one)))
        {
            return Causality.After;
        }

        return Causality.Concurrent;
    }
}
