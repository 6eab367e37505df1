using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Models;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>Actions that a model calls independent are tried in every reachable state.</summary>
public sealed class IndependenceTests
{
    [Fact]
    public void Independent_actions_of_two_phase_commit_can_be_swapped() =>
        CanBeSwapped<TwoPhaseCommit, TwoPhaseState, TwoPhaseAction>(new(3));

    [Fact]
    public void Independent_actions_of_a_counter_can_be_swapped() =>
        CanBeSwapped<UnlockedCounter, CounterState, CounterAction>(new(3));

    private static void CanBeSwapped<TSystem, TState, TAction>(TSystem system)
        where TSystem : ISystem<TState, TAction>, IIndependence<TAction>
        where TState : IEquatable<TState>
    {
        var states = new List<TState>();
        var collect = new Property<TState>("all", PropertyKind.Never, state =>
        {
            states.Add(state);
            return false;
        });
        Explorer.Search(system, [collect], new(), CancellationToken.None);
        var pairs = 0;
        foreach (var state in states)
        {
            foreach (var item in Enabled(system, state))
            {
                system.TryApply(state, item, out var afterOne);
                foreach (var other in Enabled(system, state).Union(Enabled(system, afterOne)))
                {
                    if (!Equals(item, other) && system.AreIndependent(item, other))
                    {
                        pairs++;
                        Assert.Contains(other, Enabled(system, state));
                        Assert.Contains(other, Enabled(system, afterOne));
                        system.TryApply(state, other, out var afterOther);
                        system.TryApply(afterOne, other, out var oneWay);
                        system.TryApply(afterOther, item, out var otherWay);
                        Assert.Equal(oneWay, otherWay);
                    }
                }
            }
        }

        Assert.NotEqual(0, pairs);
    }

    private static List<TAction> Enabled<TState, TAction>(ISystem<TState, TAction> system, TState state)
        where TState : IEquatable<TState>
    {
        var enabled = new List<TAction>();
        system.Enabled(state, enabled);
        return [.. enabled.Where(action => system.TryApply(state, action, out _))];
    }
}
