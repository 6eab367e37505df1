using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;
using Interview.Simulation.Tests.Kernel.Search;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Kernel.Runs;

/// <summary>Two threads add 1 to a counter without a lock; choice 0 is a step of T1 while it has one.</summary>
public sealed class PlaybackTests
{
    private const string Promise = "the counter counts every thread that has written";

    [Fact]
    public void The_options_say_what_can_happen_and_a_choice_makes_it_happen()
    {
        var run = Counter().Start();
        Assert.Equal(["0 T1 reads 0", "1 T2 reads 0"], run.Options.Select(Text));

        run.Choose(1);

        Assert.Equal(["0 T1 reads 0", "1 T2 writes 1"], run.Options.Select(Text));
        Assert.Equal((1, 1), (run.Step, run.Length));
        Assert.Equal("T2 local: 0 {seen = 0}", Assert.Single(run.Trace.Lines()));
    }

    [Fact]
    public void What_cannot_happen_says_why()
    {
        var system = new LockedCounter(2);
        var run = new Model<CounterState, CounterAction>(system, system, system.CountsEveryThread).Start();

        run.Choose(0);

        Assert.Equal(["0 T1 reads 0"], run.Options.Select(Text));
        Assert.Equal(
            ["T2 takes the lock: T1 holds it."], run.Disabled.Select(action => $"{action.Name}: {action.Reason}"));
    }

    [Fact]
    public void A_choice_that_is_not_possible_is_refused_with_its_step()
    {
        var early = Assert.Throws<ArgumentOutOfRangeException>(() => Counter().Replay([0, 2]));
        var late = Assert.Throws<ArgumentOutOfRangeException>(() => Counter().Replay([0, 0, 0, 0, 0]));

        Assert.Contains("Step 2: the choice must be one of 0, 1.", early.Message, StringComparison.Ordinal);
        Assert.Contains("Step 5: the run is over", late.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_property_knows_the_step_that_broke_it_also_after_going_back()
    {
        var run = Counter().Replay([0, 1, 0, 0]);
        Assert.Equal((PropertyStanding.Broken, 4), (run.Properties[0].Standing, run.Properties[0].Step));
        Assert.Equal(TraceEventKind.Violation, run.Trace.Events[^1].Kind);

        run.Back();

        Assert.Equal((PropertyStanding.Open, (int?)null), (run.Properties[0].Standing, run.Properties[0].Step));
        Assert.Equal(3, run.Trace.Events.Length);
        Assert.True(run.Forward());
        Assert.False(run.Forward());
        Assert.Equal(PropertyStanding.Broken, run.Properties[0].Standing);
    }

    [Fact]
    public void Going_back_forgets_nothing_until_another_choice_is_made()
    {
        var run = Counter().Replay([0, 1, 0, 0]);

        run.GoTo(1);
        Assert.Equal((1, 4), (run.Step, run.Length));
        run.Choose(1);
        Assert.Equal((2, 4), (run.Step, run.Length));
        Assert.Empty(run.DepartedFrom);

        run.GoTo(1);
        run.Choose(0);
        Assert.Equal([0, 0], run.Choices);
        Assert.Equal([0, 1, 0, 0], run.DepartedFrom);
        run.Choose(0);
        run.Choose(0);
        Assert.Equal(PropertyStanding.Open, run.Properties[0].Standing);
        Assert.Empty(run.Options);
    }

    [Fact]
    public void A_fork_leaves_the_run_as_it_was()
    {
        var run = Counter().Replay([0, 1, 0, 0]);

        var fork = run.Fork(2);
        fork.Choose(1);

        Assert.Equal([0, 1, 1], fork.Choices);
        Assert.Equal([0, 1, 0, 0], fork.DepartedFrom);
        Assert.Equal([0, 1, 0, 0], run.Choices);
        Assert.Equal(4, run.Step);
        Assert.Equal(PropertyStanding.Open, fork.Properties[0].Standing);
    }

    [Fact]
    public void What_a_replaced_step_broke_is_whole_again()
    {
        var run = Counter(threads: 3).Replay([0, 1, 0, 0]);
        Assert.Equal(PropertyStanding.Broken, run.Properties[0].Standing);

        run.Back();
        Assert.Equal(["0 T2 writes 1", "1 T3 reads 1"], run.Options.Select(Text));
        run.Choose(1);

        Assert.Equal(PropertyStanding.Open, run.Properties[0].Standing);
        run.Choose(0);
        Assert.Equal((PropertyStanding.Broken, 5), (run.Properties[0].Standing, run.Properties[0].Step));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(5)]
    public void A_moment_outside_the_run_is_refused(int step)
    {
        var run = Counter().Replay([0, 1, 0, 0]);

        var error = Assert.Throws<ArgumentOutOfRangeException>(() => run.GoTo(step));

        Assert.Contains("Must be from 0 to 4", error.Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => run.Fork(step));
        Assert.False(Counter().Start().Back());
    }

    [Fact]
    public void Every_moment_of_a_long_run_is_found_again()
    {
        var system = new StairSystem();
        var run = new Model<int, int>(system, system).Start();
        var passed = PlayOn(run, to: 200, seed: 7);
        AreFoundAgain([0, 199, 31, 32, 33, 64, 200, 100, 101, 95, 96, 150, 1]);

        run.GoTo(70);
        run.Choose(run.Options.First(option => option.Choice != run.Choices[70]).Choice);
        Assert.Equal(71, run.Length);
        passed = [.. passed.Take(71), .. PlayOn(run, to: 140, seed: 8)];
        AreFoundAgain([70, 71, 96, 97, 64, 140, 128, 63]);

        void AreFoundAgain(int[] visits) => Assert.All(visits, step =>
        {
            run.GoTo(step);
            Assert.Equal((passed[step], step), (run.StateFingerprint, run.Trace.Events.Length));
        });
    }

    [Fact]
    public void A_run_that_ends_without_what_had_to_come_has_broken_it()
    {
        var system = new UnlockedCounter(2);
        var two = new Property<CounterState>("2 is reached", PropertyKind.Eventually, state => state.Counter == 2);
        var model = new Model<CounterState, CounterAction>(system, system, two);

        Assert.Equal((PropertyStanding.Open, null), StandingOf(model.Replay([0, 1, 0])));
        Assert.Equal((PropertyStanding.Broken, 4), StandingOf(model.Replay([0, 1, 0, 0])));
        Assert.Equal((PropertyStanding.Met, 4), StandingOf(model.Replay([0, 0, 0, 0])));
    }

    [Fact]
    public void A_search_gives_choices_to_replay()
    {
        var finding = Counter().Search(Promise, new(), CancellationToken.None);

        var run = Counter().Replay(finding.Choices!.Value);

        Assert.Equal((Outcome.Violated, 4), (finding.Outcome, run.Length));
        Assert.Equal(PropertyStanding.Broken, run.Properties[0].Standing);
        Assert.Equal(
            (Outcome.Unknown, 5L),
            Counter().Search(Promise, new() { MaxStates = 5 }, CancellationToken.None) is var small
                ? (small.Outcome, small.States)
                : default);
        Assert.Throws<ArgumentException>(() => Counter().Search("luck", new(), CancellationToken.None));
    }

    [Fact]
    public void A_search_from_a_moment_of_a_shortest_run_finds_as_many_steps_as_are_left()
    {
        var model = Counter(threads: 3);
        var shortest = model.Search(Promise, new(), CancellationToken.None).Choices!.Value;

        Assert.All(Enumerable.Range(0, shortest.Length + 1), step =>
        {
            var begin = shortest[..step];
            var found = model.SearchFrom(begin, Promise, new(), CancellationToken.None).Choices!.Value;

            Assert.Equal(shortest.Length, found.Length);
            Assert.Equal(begin, found[..step]);
            Assert.Equal(PropertyStanding.Broken, model.Replay(found).Properties[0].Standing);
        });
    }

    [Fact]
    public void A_search_from_a_moment_sees_only_what_can_follow()
    {
        // T1 increments before T2 reads, so no continuation loses an update.
        var after = Counter().SearchFrom([0, 0], Promise, new(), CancellationToken.None);

        Assert.Equal((Outcome.Holds, 3L), (after.Outcome, after.States));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => Counter().SearchFrom([0, 2], Promise, new(), CancellationToken.None));
    }

    [Fact]
    public void A_search_for_a_state_takes_no_needless_action_and_gives_choices_to_replay()
    {
        // Reaching stair 7 takes seven single steps, each with choice 0. Double steps can still be chosen manually.
        var system = new StairSystem();
        var seven = new Property<int>("stair 7", PropertyKind.Reachable, state => state == 7);
        var model = new Model<int, int>(system, system, seven) { Needless = stairs => stairs == 2 };

        var found = model.Search(seven.Name, new(), CancellationToken.None).Choices!.Value;

        Assert.Equal(Enumerable.Repeat((ushort)0, 7), found);
        Assert.Equal(7, model.Replay(found).Length);
        Assert.Equal(2, model.Start().Options.Length);
    }

    [Fact]
    public void The_loop_that_a_search_from_a_moment_finds_is_counted_from_the_start()
    {
        // 0 leads to 1, 1 to 2, and 2 back to 1.
        var system = new TableSystem([1, 3, 3, 2, 3, 3, 1]);
        var never = new Property<int>("a state that does not come", PropertyKind.Eventually, state => state < 0);

        var found = new Model<int, int>(system, new StairSystem(), never)
            .SearchFrom([0], never.Name, new(), CancellationToken.None);

        Assert.Equal([0, 0, 0], found.Choices!.Value);
        Assert.Equal(1, found.LoopStart);
    }

    private static Model<CounterState, CounterAction> Counter(int threads = 2)
    {
        var system = new UnlockedCounter(threads);
        return new(system, system, system.CountsEveryThread);
    }

    /// <summary>The digests of the present state and of those after each step taken.</summary>
    private static List<ulong> PlayOn(IPlayback run, int to, ulong seed)
    {
        var passed = new List<ulong> { run.StateFingerprint };
        var chooser = new SeededChooser(seed);
        while (run.Step < to)
        {
            run.Choose(run.Options[chooser.Choose(new Candidate[run.Options.Length])].Choice);
            passed.Add(run.StateFingerprint);
        }

        return passed;
    }

    private static string Text(PlayOption option) => $"{option.Choice} {option.Name}";

    private static (PropertyStanding Standing, int? Step) StandingOf(IPlayback run) =>
        (run.Properties[0].Standing, run.Properties[0].Step);
}
