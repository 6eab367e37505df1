namespace Interview.Simulation.Clusters;

/// <summary>Runs node handlers for actions and detects no-ops.</summary>
internal sealed class ClusterReactions<TState, TMessage>(INode<TState, TMessage> node, ClusterOptions options)
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    /// <summary>Runs the handler of the process that an action targets.</summary>
    /// <returns>False if the action invokes no handler.</returns>
    public bool React(
        ClusterState<TState, TMessage> state, ClusterAction action, Effects<TMessage> effects, out TState after)
    {
        after = state.NodeParts[action.Process].Value;
        if (action.Kind is ClusterActionKind.Deliver or ClusterActionKind.FireTimer)
        {
            after = node.On(action.Process, after, GetInput(state, action), effects);
            return true;
        }

        if (action.Kind == ClusterActionKind.Restart)
        {
            after = node.Restart(action.Process, after, effects);
            return true;
        }

        return false;
    }

    /// <summary>Converts a delivery or timer action to the target process's input.</summary>
    public Input<TMessage> GetInput(ClusterState<TState, TMessage> state, ClusterAction action)
    {
        var clock = state.ClockJumps.Count == 0 ? 0 : state.ClockJumps[action.Process] * options.JumpMicroseconds;
        if (action.Kind == ClusterActionKind.FireTimer)
        {
            return new(InputKind.Timer, From: action.Process, Message: default!, Timer: action.Other, clock);
        }

        var message = state.MessageParts[state.IndexOf(action)].Value.Message;
        return new(InputKind.Deliver, From: action.Other, message, Timer: 0, clock);
    }

    /// <summary>Whether the process ignores the input, so that it doesn't count as a step.</summary>
    public bool IsWithoutEffect(
        ClusterState<TState, TMessage> state, ClusterAction action, in TState after, Effects<TMessage> effects)
    {
        var hasNoEffects = action.Kind switch
        {
            // On an ordered network, even an ignored message is a step, because it unblocks the next one.
            ClusterActionKind.Deliver => effects.IsEmpty && options.Network != Network.Ordered,
            ClusterActionKind.FireTimer => effects.OnlySets(action.Other),
            _ => false,
        };
        return hasNoEffects && state.NodeParts[action.Process].Value.Equals(after);
    }
}
