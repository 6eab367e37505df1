using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>Compares the search with distances between all pairs of states, on 2,000 seeded graphs.</summary>
public sealed class RandomGraphTests
{
    [Fact]
    public void A_goal_is_always_reachable_unless_the_path_leads_to_the_nearest_deadlock_or_else_the_nearest_trap()
    {
        var (holding, dead, looping) = (0, 0, 0);
        foreach (var (system, naive, isGoal) in Graphs())
        {
            var verdict = Search(system, new(), new Property<int>("goal", PropertyKind.AlwaysReachable, isGoal))
                .Verdicts[0];

            int[] lost = [.. naive.Reachable.Where(state => !naive.From(state).Any(isGoal))];
            int[] traps = [.. lost.Where(state => naive.From(state).All(next => naive.From(next).Contains(state)))];
            int[] ends = [.. traps.Where(state => system.After(state).All(next => next == state))];
            Assert.Equal(lost.Length == 0 ? Outcome.Holds : Outcome.Violated, verdict.Outcome);
            AssertNearest(system, naive, ends.Length > 0 ? ends : traps, verdict.Path);
            if (lost.Length == 0)
            {
                holding++;
            }
            else if (ends.Length > 0)
            {
                dead++;
            }
            else
            {
                looping++;
            }
        }

        Assert.All([holding, dead, looping], count => Assert.InRange(count, 50, 1_900));
    }

    [Fact]
    public void A_search_can_stop_at_the_nearest_violation_while_other_properties_are_open()
    {
        foreach (var (system, naive, isBad) in Graphs())
        {
            var found = Search(
                system,
                new() { StopAtViolation = true },
                new("first", PropertyKind.Reachable, _ => true),
                new("never", PropertyKind.Never, isBad),
                new("always", PropertyKind.Always, _ => true));

            int[] bad = [.. naive.Reachable.Where(isBad)];
            AssertNearest(system, naive, bad, found.Verdicts[1].Path);
            Assert.Equal(
                bad.Length > 0 ? (SearchEnd.Decided, Outcome.Unknown) : (SearchEnd.Exhausted, Outcome.Holds),
                (found.End, found.Verdicts[2].Outcome));
            var depth = bad.Select(naive.Distance).DefaultIfEmpty(int.MaxValue).Min();
            Assert.InRange(found.Distinct, 1, naive.Reachable.Count(state => naive.Distance(state) <= depth));
        }
    }

    [Fact]
    public void The_deadlock_is_the_nearest_state_without_a_step()
    {
        foreach (var (system, naive, _) in Graphs())
        {
            int[] ends = [.. naive.Reachable.Where(state => !system.After(state).Any())];

            AssertNearest(system, naive, ends, Search(system, new()).Deadlocks().Path);
        }
    }

    private static void AssertNearest(TableSystem system, NaiveSearch naive, int[] states, Path<int, int>? path)
    {
        Assert.Equal(states.Length > 0 ? states.Min(naive.Distance) : null, path?.Actions.Length);
        if (path is not null)
        {
            PathCheck.IsRun(system, path);
            Assert.Contains(path.Last, states);
        }
    }

    private static IEnumerable<(TableSystem System, NaiveSearch Naive, Func<int, bool> IsMarked)> Graphs()
    {
        var random = new Xoshiro256(35);
        for (var i = 0; i < 2_000; i++)
        {
            // The last state of a table has no steps, unless nothing leads to it.
            var (states, marks) = (1 + random.Below(10), random.Below(1 << 11) & random.Below(1 << 11));
            var targets = i % 2 == 0 ? states : states + 3;
            var system = new TableSystem(Enumerable.Range(0, 3 * states).Select(_ => random.Below(targets)));
            yield return (system, new(system, _ => true), state => (marks >> state & 1) == 1);
        }
    }

    private static Exploration<int, int> Search(
        TableSystem system, ExploreOptions options, params Property<int>[] properties) =>
        Explorer.Search(system, properties, options, TestContext.Current.CancellationToken);
}
