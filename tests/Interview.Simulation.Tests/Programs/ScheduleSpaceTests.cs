using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Programs;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Programs;

/// <summary>Compares the computed counts with an enumeration of every schedule.</summary>
public sealed class ScheduleSpaceTests
{
    private static Gen<string> Steps { get; } = Gen.Elements(
        "read x -> v", "write x = v + 1", "update x = x + 1", "update x = x - 1 when x >= 1", "update y = y + 1",
        "compare-and-set x from v to v + 2 or stop", "require v >= 1", "count done", "skip");

    [Theory]
    [InlineData(Counting.Schedules)]
    [InlineData(Counting.Executions)]
    [InlineData(Counting.Requests)]
    [Trait("Category", "Sampled")]
    public void Counting_agrees_with_listing(Counting counting)
    {
        var programs =
            from a in Bodies
            from b in Bodies
            from c in Bodies
            select Program(a, b, c);

        Check.One(
            Config.QuickThrowOnFailure.WithMaxTest(Sweep.Count(40)).WithReplay(7, 1),
            Prop.ForAll(programs.ToArbitrary(), program =>
            {
                var system = new ProgramSystem(program, counting, detectsDeadlocks: false);
                var space = ScheduleSpace.Of(system);
                var ends = List(system, system.Initial).ToArray();
                return space.Total == ends.Length
                    && space.Right == ends.Count(system.KeepsPromise)
                    && space.Distribution(state => state.Values[0]).All(count =>
                        count.Count == ends.Count(end => end.Values[0] == count.Value));
            }));
    }

    [Fact]
    public void Without_a_promise_every_thread_has_to_end()
    {
        var program = ProgramText.Parse("""
            mutex m
            mutex n
            thread A
              lock m
              lock n
              unlock n; unlock m
            thread B
              lock n
              lock m
              unlock m; unlock n
            """);

        var space = ScheduleSpace.Of(new ProgramSystem(program, Counting.Executions));

        // Only A or only B runs first to its end, or both hold one lock: 2 right, AB and BA wrong.
        Assert.Equal((4, 2), ((int)space.Total, (int)space.Right));
    }

    [Fact]
    public void A_budget_that_ends_gives_no_count()
    {
        var system = new ProgramSystem(Texts.Same(4, "shared x = 0", "read x -> v", "write x = v + 1"));
        var needed = ScheduleSpace.Of(system).States;

        Assert.Equal(new ScheduleCount(Space: null, needed - 1), Count(needed - 1));
        Assert.NotNull(Count(needed).Space);
        Assert.Contains("from 1 to", Assert.Throws<ArgumentOutOfRangeException>(
            () => Count(0)).Message, StringComparison.Ordinal);

        ScheduleCount Count(int maxStates) => ScheduleSpace.Count(system, maxStates, CancellationToken.None);
    }

    [Fact]
    public void Equal_states_have_equal_fingerprints_and_other_states_others()
    {
        var system = new ProgramSystem(Texts.Same(2, "shared x = 0", "read x -> v", "write x = v + 1"));
        system.TryApply(system.Initial, new Turn(0), out var a);
        system.TryApply(system.Initial, new Turn(1), out var b);
        system.TryApply(a, new Turn(1), out var ab);
        system.TryApply(b, new Turn(0), out var ba);

        Assert.Equal(ab, ba);
        Assert.Equal(system.Fingerprint(ab), system.Fingerprint(ba));
        Assert.NotEqual(system.Fingerprint(a), system.Fingerprint(b));
        Assert.NotEqual(system.Fingerprint(a), system.Fingerprint(ab));
    }

    [Fact]
    public void A_run_is_told_with_its_waiting_and_its_broken_promise()
    {
        var program = ProgramText.Parse("""
            shared x = 0
            mutex m
            promise x = 1
            thread A
              lock m; read x -> v
              write x = v + 1; unlock m
            thread B
              lock m; update x = x + 1; unlock m
            """);
        var system = new ProgramSystem(program);
        var (narrator, state) = (system.Narrate(), system.Initial);
        foreach (var turn in ScheduleParser.Parse(program, "ABA"))
        {
            system.TryApply(state, turn, out var next);
            narrator.Step(state, turn, next);
            state = next;
        }

        Assert.Equal(
            [
                "A send",
                "store receive from A: 0",
                "store send",
                "A receive from store: 0 {v = 0}",
                "B send: 1",
                "store receive from B",
                "A send: 1",
                "store receive from A: 1 {x = 1}",
                "store send",
                "A receive from store",
                "store send: B 2 {x = 2}",
                "B receive from store",
                "store violation: 1 2",
            ],
            narrator.Build().Lines());
    }

    private static Gen<string[]> Bodies { get; } =
        from first in Steps
        from second in Steps
        from holds in Gen.Choose(0, 2)
        select holds switch
        {
            0 => (string[])["read x -> v", first, second],
            1 => ["lock m; read x -> v", first, "skip; unlock m"],
            _ => ["begin read-committed; read x -> v for update", first, "commit"],
        };

    private static ConcurrentProgram Program(params string[][] bodies) => ProgramText.Parse(
        "shared x = 0\nshared y = 0\nmutex m\ncounter done\npromise x >= 1\n"
        + string.Concat(bodies.Index().Select(body =>
            $"thread {"ABC"[body.Index]}\n{string.Join('\n', body.Item)}\n")));

    private static IEnumerable<ProgramState> List(ProgramSystem system, ProgramState state)
    {
        var turns = new List<Turn>();
        system.Enabled(state, turns);
        return turns.Count == 0 ? [state] : turns.SelectMany(turn =>
        {
            Assert.True(system.TryApply(state, turn, out var next));
            return List(system, next);
        });
    }
}
