using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters;

/// <summary>Builds the trace of an untimed run by replaying each step to capture its effects.</summary>
internal sealed class ClusterNarrator<TState, TMessage> : INarrator<ClusterState<TState, TMessage>, ClusterAction>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly ClusterSystem<TState, TMessage> _system;
    private readonly ClusterReactions<TState, TMessage> _reactions;
    private readonly ClusterDescriber<TState, TMessage> _describer;
    private readonly ClusterTraceWriter<TState, TMessage> _writer;
    private readonly Effects<TMessage> _effects = new() { KeepsNotes = true };

    /// <summary>The in-flight messages and their send events, oldest first.</summary>
    private readonly List<(Envelope<TMessage> Message, int Sending)> _inFlight = [];

    public ClusterNarrator(ClusterSystem<TState, TMessage> system)
    {
        _system = system;
        _reactions = new(system.Node, system.Options);
        _describer = new(system.Node, system.Options);
        _writer = new(_describer, system.Options.Processes);
        for (var i = 0; i < system.Options.Processes; i++)
        {
            _effects.Clear();
            _writer.Start(i, system.Node.Start(i, _effects));
            RecordEffects(i);
        }
    }

    public Trace Build() => _writer.Trace.Build();

    public void Step(
        in ClusterState<TState, TMessage> before,
        in ClusterAction action,
        in ClusterState<TState, TMessage> after)
    {
        _effects.Clear();
        var state = before.NodeParts[action.Process].Value;
        var process = action.Process;
        var ranHandler = _reactions.React(before, action, _effects, out var nextState);
        switch (action.Kind)
        {
            case ClusterActionKind.Deliver:
                var canArriveAgain = _system.Options.Network == Network.UnorderedDuplicating;
                var (arrived, sending) = Take(action, staysInFlight: canArriveAgain);
                _writer.Receive(process, arrived.From, arrived.Message, sending, state, nextState);
                break;
            case ClusterActionKind.FireTimer:
                _writer.Timer(process, action.Other, state, nextState);
                break;
            case ClusterActionKind.Restart:
                _writer.Restart(process, state, nextState);
                break;
            case ClusterActionKind.Drop:
                var (lost, sent) = Take(action, staysInFlight: false);
                _writer.Drop(process, lost.From, lost.Message, sent);
                break;
            case ClusterActionKind.Duplicate:
                _inFlight.Add(Take(action, staysInFlight: true));
                _writer.AddEvent(process, TraceEventKind.Local, _describer.Name(before, action));
                break;
            default:
                _writer.AddEvent(
                    process, ClusterDescriber<TState, TMessage>.GetKind(action.Kind), _describer.Name(before, action));
                break;
        }

        if (ranHandler)
        {
            RecordEffects(process);
        }
    }

    private void RecordEffects(int process)
    {
        _writer.Effects(process, _effects);
        foreach (var (to, message) in _effects.SentSpan)
        {
            var digest = new Fingerprint();
            _system.Node.AddTo(message, digest);
            var envelope = new Envelope<TMessage>(process, to, message, digest.Value);
            var sending = _writer.Send(process, to, message);
            _inFlight.Add((envelope, sending));
        }
    }

    /// <summary>Returns the oldest in-flight message that matches an action.</summary>
    private (Envelope<TMessage> Message, int Sending) Take(ClusterAction action, bool staysInFlight)
    {
        var index = _inFlight.FindIndex(item => item.Message.Matches(action));
        var found = _inFlight[index];
        if (!staysInFlight)
        {
            _inFlight.RemoveAt(index);
        }

        return found;
    }
}
