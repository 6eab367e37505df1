namespace Interview.Simulation.Kernel.Runs;

/// <summary>Lists the actions of a state, with what they lead to.</summary>
internal sealed class Steps<TState, TAction>(ISystem<TState, TAction> system)
    where TState : IEquatable<TState>
{
    /// <summary>The actions enabled in a state, in their order; the index of one is its choice.</summary>
    public List<Step<TState, TAction>> From(in TState state)
    {
        var enabled = new List<TAction>();
        system.Enabled(state, enabled);
        var steps = new List<Step<TState, TAction>>(enabled.Count);
        foreach (var action in enabled)
        {
            var hasEffect = system.TryApply(state, action, out var next);
            steps.Add(new(checked((ushort)steps.Count), action, hasEffect, next));
        }

        return steps;
    }

    /// <summary>Applies one enabled action without evaluating the others.</summary>
    /// <param name="choice">The index of the action among those enabled.</param>
    public Step<TState, TAction> At(in TState state, ushort choice)
    {
        var enabled = new List<TAction>();
        system.Enabled(state, enabled);
        var hasEffect = system.TryApply(state, enabled[choice], out var next);
        return new(choice, enabled[choice], hasEffect, next);
    }
}

/// <summary>An action enabled in a state.</summary>
/// <param name="Choice">Its index among the enabled actions.</param>
/// <param name="HasEffect">Whether the action counts as a step.</param>
/// <param name="Next">The state after it.</param>
internal sealed record Step<TState, TAction>(ushort Choice, TAction Action, bool HasEffect, TState Next);
