using System.Numerics;
using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Models;
using Interview.Simulation.Programs;
using Interview.Simulation.Tests.Kernel.Search;
using Interview.Simulation.Tests.Programs;

namespace Interview.Simulation.Tests.Kernel.Runs;

public sealed class RunCountTests
{
    private const int Budget = 100_000;

    [Theory]
    [InlineData(2, "read x -> v/write x = v + 1", 6, 2)]
    [InlineData(3, "read x -> v/write x = v + 1", 90, 6)]
    [InlineData(4, "read x -> v/write x = v + 1", 2_520, 24)]
    [InlineData(2, "read x -> v/skip/write x = v + 1", 20, 2)]
    [InlineData(3, "read x -> v/skip/write x = v + 1", 1_680, 6)]
    [InlineData(4, "update x = x + 1/skip", 2_520, 2_520)]
    public void Only_the_schedules_in_which_nobody_interferes_keep_every_increment(
        int threads, string steps, int total, int right)
    {
        var program = Texts.Same(threads, $"shared x = 0\npromise x = {threads}", steps.Split('/'));

        var totals = Counted(new ProgramSystem(program).ToModel());

        Assert.Equal((total, right), (totals.Total, totals.Right));
        Assert.Equal(Fraction.Of(total - right, total), totals.WrongShare);
    }

    [Theory]
    [InlineData(Counting.Executions, "ba", 4, 2)]
    [InlineData(Counting.Executions, "ab", 2, 0)]
    [InlineData(Counting.Requests, "ba", 8, 4)]
    [InlineData(Counting.Requests, "ab", 6, 0)]
    public void Runs_are_what_the_program_counts_as_one_way_of_running(
        Counting counting, string second, int total, int stuck)
    {
        var program = ProgramText.Parse(
            "mutex a\nmutex b\nthread T1\nlock a\nlock b\nunlock a; unlock b\n"
            + $"thread T2\nlock {second[0]}\nlock {second[1]}\nunlock a; unlock b\n");

        var totals = Counted(new ProgramSystem(program, counting).ToModel());

        Assert.Equal((total, stuck), (totals.Total, totals.Wrong));
    }

    [Theory]
    [InlineData(PropertyKind.Always)]
    [InlineData(PropertyKind.Never)]
    [InlineData(PropertyKind.Reachable)]
    [InlineData(PropertyKind.Eventually)]
    public void Counting_agrees_with_listing_every_run(PropertyKind kind) =>
        Prop.ForAll<NonNegativeInt[], int>((cells, marks) =>
        {
            // Keep only transitions to higher-numbered states, so that the graph is acyclic.
            var states = 1 + (cells.Length / 3);
            var system = new TableSystem(cells.Select((cell, at) =>
                cell.Get % (states + 2) > at / 3 ? cell.Get % (states + 2) : states));
            bool Holds(int state) => (marks >> (state % 32) & 1) == 1;
            var property = new Property<int>("mark", kind, Holds);
            bool IsWrong(int[] run) => kind switch
            {
                PropertyKind.Always => !run.All(Holds),
                PropertyKind.Never => run.Any(Holds),
                _ => !run.Any(Holds),
            };

            var count = Model(system, property).Count("mark", Budget, CancellationToken.None);

            var runs = Runs(system, [0]).Take(5_000).ToArray();
            if (runs.Length < 5_000)
            {
                Assert.Equal(CountEnd.Complete, count.End);
                Assert.Equal((runs.Length, runs.Count(IsWrong)), (count.Totals!.Total, count.Totals.Wrong));
            }
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(300));

    [Fact]
    public void There_is_no_number_exactly_where_a_run_comes_back_to_one_of_its_states() =>
        Prop.ForAll<NonNegativeInt[]>(cells =>
        {
            var system = new TableSystem(cells.Select(cell => cell.Get));
            var naive = new NaiveSearch(system, _ => true);

            var count = Model(system).Count("nothing", Budget, CancellationToken.None);

            Assert.Equal(naive.Reachable.Any(naive.IsOnCycle) ? CountEnd.Endless : CountEnd.Complete, count.End);
            Assert.Equal(count.End == CountEnd.Complete, count.Totals is not null);
            Assert.Equal(naive.Reachable.Count(), count.States);
        }).QuickCheckThrowOnFailure();

    [Fact]
    public void A_message_that_is_received_again_makes_a_run_that_goes_round()
    {
        var system = new TwoPhaseCommit(2);
        var model = new Model<TwoPhaseState, TwoPhaseAction>(system, system, system.Consistent);

        Assert.Equal(CountEnd.Endless, model.Count(model.Properties[0].Name, Budget, CancellationToken.None).End);
    }

    [Fact]
    public void A_long_run_is_counted_without_a_deep_stack()
    {
        // Each of 3,000 states leads to the next one by two actions.
        var chain = new TableSystem(Enumerable.Range(0, 9_000).Select(cell => cell % 3 == 2 ? 3_001 : (cell / 3) + 1));

        var count = Model(chain).Count("nothing", Budget, CancellationToken.None);

        Assert.Equal(BigInteger.Pow(2, 3_000), count.Totals!.Total);
        Assert.Equal(3_001, count.States);
    }

    [Fact]
    public void A_budget_that_ends_gives_no_number_but_that_of_states()
    {
        var system = new StairSystem();
        var low = new Property<int>("low", PropertyKind.Always, stair => stair < 9);
        var model = new Model<int, int>(system, system, low);

        var spent = model.Count("low", 100, CancellationToken.None);
        var cancelled = model.Count("low", 100, new CancellationToken(canceled: true));

        Assert.Equal(new RunCount(Totals: null, CountEnd.Budget, 100), spent);
        Assert.Equal(new RunCount(Totals: null, CountEnd.Cancelled, 1), cancelled);
        Assert.Throws<ArgumentException>(() => model.Count("high", 100, CancellationToken.None));
        Assert.Throws<ArgumentOutOfRangeException>(() => model.Count("low", 0, CancellationToken.None));
    }

    private static RunTotals Counted(IModel model) =>
        model.Count(model.Properties[0].Name, Budget, CancellationToken.None).Totals!;

    private static Model<int, int> Model(TableSystem system, Property<int>? property = null) => new(
        system,
        new Untold<int, int>(),
        property ?? new Property<int>("nothing", PropertyKind.Never, _ => false));

    private static IEnumerable<int[]> Runs(TableSystem system, int[] begun)
    {
        var after = system.After(begun[^1]).ToArray();
        return after.Length == 0 ? [begun] : after.SelectMany(state => Runs(system, [.. begun, state]));
    }
}
