using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>Validates a path by replaying it.</summary>
internal static class PathCheck
{
    public static void IsRun<TState, TAction>(ISystem<TState, TAction> system, Path<TState, TAction> path)
        where TState : IEquatable<TState>
    {
        var state = system.Initial;
        Assert.Equal(state, path.States[0]);
        for (var step = 0; step < path.Choices.Length; step++)
        {
            var enabled = new List<TAction>();
            system.Enabled(state, enabled);
            Assert.Equal(path.Actions[step], enabled[path.Choices[step]]);
            Assert.True(system.TryApply(state, path.Actions[step], out var next));
            Assert.Equal(path.States[step + 1], next);
            state = next;
        }

        if (path.LoopStart is { } start)
        {
            Assert.InRange(start, 0, path.States.Length - 2);
            Assert.Equal(path.States[start], path.Last);
        }
    }
}
