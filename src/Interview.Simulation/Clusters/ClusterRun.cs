using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters;

/// <summary>A scripted, untimed cluster run in which the caller chooses each step.</summary>
/// <typeparam name="TState">The state of one process.</typeparam>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <param name="system">The cluster.</param>
internal sealed class ClusterRun<TState, TMessage>(ClusterSystem<TState, TMessage> system)
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly INarrator<ClusterState<TState, TMessage>, ClusterAction> _narrator = system.Narrate();
    private readonly List<ClusterAction> _enabled = [];

    /// <summary>The current cluster state.</summary>
    public ClusterState<TState, TMessage> State { get; private set; } = system.Initial;

    /// <summary>The trace so far.</summary>
    public Trace Trace => _narrator.Build();

    /// <summary>Applies an action if it is enabled and has an effect.</summary>
    /// <returns>Whether the action was applied.</returns>
    public bool TryTake(ClusterAction action)
    {
        _enabled.Clear();
        system.Enabled(State, _enabled);
        if (!_enabled.Contains(action) || !system.TryApply(State, action, out var next))
        {
            return false;
        }

        _narrator.Step(State, action, next);
        State = next;
        return true;
    }

    /// <summary>Delivers the first in-flight message on a link that has an effect.</summary>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The receiver's process index.</param>
    /// <exception cref="ArgumentException">No in-flight message on the link has an effect.</exception>
    public void Deliver(int from, int to)
    {
        if (!TryDeliver(from, to))
        {
            throw new ArgumentException(
                $"No in-flight message from process {from} to process {to} would have any effect.", nameof(from));
        }
    }

    /// <summary>Delivers the first in-flight message on a link that has an effect, if any.</summary>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The receiver's process index.</param>
    /// <returns>Whether a message was delivered.</returns>
    public bool TryDeliver(int from, int to) => TryDeliver(from, to, _ => true);

    /// <summary>Delivers the first message on a link that matches a predicate and has an effect, if any.</summary>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The receiver's process index.</param>
    /// <param name="which">Selects the messages that can be delivered.</param>
    /// <returns>Whether a message was delivered.</returns>
    public bool TryDeliver(int from, int to, Func<TMessage, bool> which)
    {
        foreach (var message in State.InFlight)
        {
            var isOnLink = message.From == from && message.To == to;
            if (!isOnLink || !which(message.Message))
            {
                continue;
            }

            if (TryTake(new ClusterAction(ClusterActionKind.Deliver, to, from, message.Digest)))
            {
                return true;
            }
        }

        return false;
    }
}
