using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>A mutable builder for cluster states, reused across steps.</summary>
internal sealed class ClusterDraft<TState, TMessage>(INode<TState, TMessage> node, Network network)
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly InFlightMessages<TMessage> _messages = new(network);
    private readonly Parts<TState> _stateCache = new(node);
    private readonly Parts<ClientHistory> _historyCache = new(node);
    private readonly Parts<Surroundings> _surroundingsCache = new(node);
    private Part<TState>[] _nodes = [];
    private Part<ClientHistory>? _history;
    private Part<Surroundings>? _surroundings;

    /// <summary>The state outside the processes, such as timers and faults.</summary>
    public Surroundings Surroundings { get; set; } = new();

    /// <summary>Resets to the given process states and history, with no messages in flight.</summary>
    public void Clear(Sequence<TState> nodes, ClientHistory history)
    {
        _messages.Load([]);
        _nodes = Array.ConvertAll([.. nodes.Items], GetPart);
        _history = _historyCache.Intern(history, history.Digest);
        _surroundings = null;
        Surroundings = new();
    }

    /// <summary>Returns the state after an action.</summary>
    /// <param name="state">The state before.</param>
    /// <param name="reaction">The process's response to the action, or null.</param>
    public ClusterState<TState, TMessage> After(
        ClusterState<TState, TMessage> state,
        ClusterAction action,
        ClusterOptions options,
        Reaction<TState, TMessage>? reaction)
    {
        _messages.Load(state.MessageParts);
        _nodes = state.NodeParts;
        _history = state.HistoryPart;
        _surroundings = state.SurroundingsPart;
        Surroundings = state.SurroundingsPart.Value.After(action, options);
        var isDeliveredOnce = action.Kind == ClusterActionKind.Deliver && network != Network.UnorderedDuplicating;
        if (isDeliveredOnce || action.Kind == ClusterActionKind.Drop)
        {
            _messages.Remove(action);
        }
        else if (action.Kind == ClusterActionKind.Duplicate)
        {
            _messages.Duplicate(action);
        }

        if (reaction is not null)
        {
            Apply(action.Process, reaction);
        }

        return Finish();
    }

    /// <summary>Builds a state from its parts. Each link's messages must be in order.</summary>
    public ClusterState<TState, TMessage> Build(
        Part<TState>[] nodes, Part<Envelope<TMessage>>[] messages, ClientHistory history, Surroundings surroundings)
    {
        _messages.Load([]);
        Array.ForEach(messages, _messages.Send);
        _nodes = nodes;
        _history = _historyCache.Intern(history, history.Digest);
        _surroundings = null;
        Surroundings = surroundings;
        return Finish();
    }

    /// <summary>Applies the state change and effects of one process step.</summary>
    public void Apply(int process, Reaction<TState, TMessage> reaction)
    {
        if (!ReferenceEquals(_nodes[process], reaction.After))
        {
            _nodes = [.. _nodes];
            _nodes[process] = reaction.After;
        }

        if (reaction.Client.Length > 0)
        {
            var history = _history!.Value.After(process, reaction.Client);
            _history = _historyCache.Intern(history, history.Digest);
        }

        foreach (var request in reaction.Timers)
        {
            Set(new SetTimer(process, request.Timer), request.IsSet);
        }

        foreach (var sent in reaction.Sent)
        {
            _messages.Send(sent);
        }
    }

    public void Set(SetTimer timer, bool isSet) => Surroundings = Surroundings.With(timer, isSet);

    public void Send(int from, int to, in TMessage message) => _messages.Send(CreateEnvelope(from, to, message));

    /// <summary>Converts a process's new state and effects into reusable state parts.</summary>
    public Reaction<TState, TMessage> GetReaction(
        int process, Part<TState>? before, in TState after, Effects<TMessage> effects, bool isWithoutEffect)
    {
        var sent = new Part<Envelope<TMessage>>[effects.SentSpan.Length];
        for (var i = 0; i < sent.Length; i++)
        {
            sent[i] = CreateEnvelope(process, effects.SentSpan[i].To, effects.SentSpan[i].Message);
        }

        return new(
            before, GetPart(after), sent, [.. effects.TimerSpan], [.. effects.ClientSpan], isWithoutEffect);
    }

    public ClusterState<TState, TMessage> Finish()
    {
        var messages = _messages.ToArray();
        if (_surroundings is null || !ReferenceEquals(_surroundings.Value, Surroundings))
        {
            _surroundings = _surroundingsCache.Intern(Surroundings, Surroundings.Digest());
        }

        return new(_nodes, messages, _history!, _surroundings);
    }

    public Part<TState> GetPart(TState state)
    {
        var digest = new Fingerprint();
        node.AddTo(state, digest);
        return _stateCache.Intern(state, digest.SignedValue);
    }

    public Part<Envelope<TMessage>> CreateEnvelope(int from, int to, in TMessage message)
    {
        Cluster.CheckReceiver(to, _nodes.Length);
        var digest = new Fingerprint();
        node.AddTo(message, digest);
        var part = InFlightMessages<TMessage>.ToPart(new(from, to, message, digest.Value));
        return Part<Envelope<TMessage>>.CreateMeasured(part.Value, part.Digest, node);
    }
}
