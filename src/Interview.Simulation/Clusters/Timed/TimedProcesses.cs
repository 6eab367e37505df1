namespace Interview.Simulation.Clusters.Timed;

/// <summary>Runs the process handlers of a timed run and applies their effects.</summary>
internal sealed class TimedProcesses<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly INode<TState, TMessage> _node;
    private readonly TState[] _states;
    private readonly TimedSurroundings _surroundings;
    private readonly TimedAgenda<TMessage> _agenda;
    private readonly TimedClients _clients;
    private readonly TimedRecorder<TState, TMessage>? _recorder;
    private readonly Effects<TMessage> _effects;

    /// <summary>Starts every process at time 0.</summary>
    public TimedProcesses(
        INode<TState, TMessage> node,
        int count,
        TimedSurroundings surroundings,
        TimedAgenda<TMessage> agenda,
        TimedRecorder<TState, TMessage>? recorder)
        : this(node, new TState[count], surroundings, agenda, new TimedClients(count), recorder)
    {
        for (var i = 0; i < count; i++)
        {
            _effects.Clear();
            _states[i] = node.Start(i, _effects);
            recorder?.Start(i, _states[i], _effects);
            ApplyEffects(i, now: 0);
        }
    }

    private TimedProcesses(
        INode<TState, TMessage> node,
        TState[] states,
        TimedSurroundings surroundings,
        TimedAgenda<TMessage> agenda,
        TimedClients clients,
        TimedRecorder<TState, TMessage>? recorder)
    {
        _node = node;
        _states = states;
        _surroundings = surroundings;
        _agenda = agenda;
        _clients = clients;
        _recorder = recorder;
        _effects = new() { KeepsNotes = recorder?.KeepsTrace == true };
    }

    public INode<TState, TMessage> Node => _node;

    public ReadOnlySpan<TState> States => _states;

    public TimedClients Clients => _clients;

    /// <summary>Copies the processes for a forked run.</summary>
    public TimedProcesses<TState, TMessage> Copy(
        TimedSurroundings surroundings, TimedAgenda<TMessage> agenda, TimedRecorder<TState, TMessage>? recorder) =>
        new(_node, [.. _states], surroundings, agenda, _clients.Copy(), recorder);

    public void Fire(int process, int timer, long now)
    {
        var input = new Input<TMessage>(
            InputKind.Timer, process, default!, timer, _surroundings.Reading(process, now));
        _effects.Clear();
        var after = _node.On(process, _states[process], input, _effects);
        _recorder?.Fire(process, timer, _states[process], after, _effects);
        _states[process] = after;
        ApplyEffects(process, now);
    }

    public void Deliver(in Pending<TMessage> arrived, long now)
    {
        var process = arrived.Process;
        var input = new Input<TMessage>(
            InputKind.Deliver, arrived.From, arrived.Message, Timer: 0, _surroundings.Reading(process, now));
        _effects.Clear();
        var after = _node.On(process, _states[process], input, _effects);
        _recorder?.Deliver(arrived, _states[process], after, _effects);
        _states[process] = after;
        ApplyEffects(process, now);
    }

    public void Restart(int process, long now)
    {
        _effects.Clear();
        var after = _node.Restart(process, _states[process], _effects);
        _recorder?.Restart(process, _states[process], after, _effects);
        _states[process] = after;
        ApplyEffects(process, now);
    }

    private void ApplyEffects(int process, long now)
    {
        _clients.Record(process, _effects.ClientSpan, now);
        foreach (var request in _effects.TimerSpan)
        {
            _agenda.Set(process, request, now);
        }

        foreach (ref readonly var sent in _effects.SentSpan)
        {
            Cluster.CheckReceiver(sent.To, _states.Length);
            var sending = _recorder?.Send(process, sent.To, sent.Message) ?? -1;
            _agenda.Send(process, sent.To, sent.Message, sending, now);
        }
    }
}
