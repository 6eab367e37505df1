using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Search;

public sealed class FairnessTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>
    /// G. Peterson, 1981: no starvation if each thread gets turns. A plain lock needs more than that.
    /// </summary>
    [Theory]
    [InlineData(Locking.Peterson, Fairness.None, false)]
    [InlineData(Locking.Peterson, Fairness.Weak, true)]
    [InlineData(Locking.TestAndSet, Fairness.Weak, false)]
    [InlineData(Locking.TestAndSet, Fairness.Strong, true)]
    [InlineData(Locking.TakeTurns, Fairness.Strong, false)]
    public void A_thread_that_asks_for_a_lock_gets_it(Locking locking, Fairness fairness, bool isProved)
    {
        var verdict = Starvation(locking, fairness);

        Assert.Equal((isProved, !isProved), (verdict.IsProved, verdict.IsViolated));
    }

    [Fact]
    public void A_loop_is_told_as_one() => Assert.Equal(
        """
        A gets the lock: Violated
          1. A asks
          This repeats forever:
            2. B asks
            3. B enters
            4. B leaves
            Back to step 2.

        """,
        Starvation(Locking.TestAndSet, Fairness.Weak).Explain(new TwoThreads(Locking.TestAndSet)));

    [Fact]
    public void A_run_can_end_where_only_optional_steps_are_left() => Assert.EndsWith(
        "3. A leaves\n  4. A asks\n  The run can end here.\n",
        Starvation(Locking.TakeTurns, Fairness.Weak).Explain(new TwoThreads(Locking.TakeTurns)),
        StringComparison.Ordinal);

    [Fact]
    public void Fairness_is_refused_where_it_would_be_ignored()
    {
        var always = new Property<int>("always", PropertyKind.Always, _ => true) { Fairness = Fairness.Weak };

        Assert.Throws<ArgumentException>(() => Explorer.Search(new Scheduled(new([])), [always], new(), Cancel));
        Assert.Throws<ArgumentException>(() =>
            Explorer.Search(new TableSystem([]), [always with { Kind = PropertyKind.Eventually }], new(), Cancel));
    }

    [Theory]
    [InlineData(Fairness.None)]
    [InlineData(Fairness.Weak)]
    [InlineData(Fairness.Strong)]
    [Trait("Category", "Sampled")]
    public void Random_graphs_get_the_verdict_of_trying_every_set_of_states(Fairness fairness)
    {
        var (random, loops, proofs) = (new Xoshiro256(35), 0, 0);
        for (var round = 0; round < Sweep.Count(3_000); round++)
        {
            var system =
                new Scheduled(new(Enumerable.Range(0, 3 * (2 + random.Below(6))).Select(_ => random.Below(99))));
            var (goals, triggers) = (random.Below(256) & random.Below(256), random.Below(256));
            var property = new Property<int>("goal", PropertyKind.Eventually, state => (goals >> state & 1) != 0)
            {
                Fairness = fairness,
                Whenever = round % 2 == 0 ? null : state => (triggers >> state & 1) != 0,
            };

            var verdict = Explorer.Search(system, [property], new(), Cancel).Verdicts[0];

            Assert.Equal((round, system.IsBroken(property)), (round, verdict.IsViolated));
            if (verdict.Path is { } path)
            {
                PathCheck.IsRun(system, path);
                Assert.True(system.Breaks(property, path), $"round {round}");
            }

            (loops, proofs) = (loops + (verdict.Path?.LoopStart is null ? 0 : 1), proofs + (verdict.IsProved ? 1 : 0));
        }

        Assert.InRange(Math.Min(loops, proofs), Sweep.Count(100), 3_000);
    }

    private static Verdict<TwoThreads.State, TwoThreads.Move> Starvation(Locking locking, Fairness fairness)
    {
        var property = new Property<TwoThreads.State>(
            "A gets the lock", PropertyKind.Eventually, state => state.A == TwoThreads.Line.Inside)
        {
            Whenever = state => state.A != TwoThreads.Line.Idle,
            Fairness = fairness,
        };
        return Explorer.Search(new TwoThreads(locking), [property], new(), Cancel).Verdicts[0];
    }
}
