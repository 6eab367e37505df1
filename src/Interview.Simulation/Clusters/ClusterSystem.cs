using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Clusters;

/// <summary>
/// An untimed cluster model for model checking or manual stepping. Any in-flight message, pending timer, or fault
/// within the budget can be the next step.
/// </summary>
/// <typeparam name="TState">The state of one process.</typeparam>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <remarks>
/// State identity and steps follow the actor models of Stateright (J. Nadal, stateright.rs), so published counts are
/// comparable: a delivery with no effect counts as a step only on an ordered network, a timer that only resets itself
/// isn't a step, and the client history is part of the state. Instances aren't thread-safe.
/// </remarks>
public sealed class ClusterSystem<TState, TMessage>
    : ISystem<ClusterState<TState, TMessage>, ClusterAction>,
        INarrated<ClusterState<TState, TMessage>, ClusterAction>,
        IProcesses<ClusterAction>,
        ICanonical<ClusterState<TState, TMessage>>,
        IIndependenceIn<ClusterState<TState, TMessage>, ClusterAction>,
        ICompactStates<ClusterState<TState, TMessage>>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly ClusterDraft<TState, TMessage> _draft;
    private readonly ClusterReactions<TState, TMessage> _reactions;
    private readonly ClusterDescriber<TState, TMessage> _describer;
    private readonly ReactionCache<TState, TMessage> _cache;
    private readonly List<ClusterAction> _candidates = [];
    private ClusterSymmetry<TState, TMessage>? _symmetry;

    /// <summary>Creates a cluster and starts every process.</summary>
    /// <param name="node">The protocol logic that every process runs.</param>
    /// <param name="options">The process count, network model, and faults.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number in the options is out of range.</exception>
    public ClusterSystem(INode<TState, TMessage> node, ClusterOptions options)
    {
        Node = node;
        Options = options.Validate();
        _draft = new(node, options.Network);
        _reactions = new(node, Options);
        _cache = new(_reactions, _draft);
        _describer = new(node, Options);
        Initial = Start();
    }

    /// <summary>The protocol logic that every process runs.</summary>
    public INode<TState, TMessage> Node { get; }

    /// <summary>The process count, network model, and faults.</summary>
    public ClusterOptions Options { get; }

    /// <summary>
    /// A state constraint that keeps the search finite, such as "no term exceeds 2". Steps that violate it are skipped.
    /// </summary>
    public Func<ClusterState<TState, TMessage>, bool>? Within { get; init; }

    /// <summary>Identifies valid end states. Any other state with no possible step is a deadlock.</summary>
    public Func<ClusterState<TState, TMessage>, bool>? IsFinished { get; init; }

    /// <inheritdoc/>
    public ClusterState<TState, TMessage> Initial { get; }

    /// <inheritdoc/>
    public void Enabled(in ClusterState<TState, TMessage> state, ICollection<ClusterAction> into)
    {
        _candidates.Clear();
        ClusterGuards.Candidates(state, Options, _candidates);
        foreach (var action in _candidates)
        {
            if (ClusterGuards.Check(state, action, Options) == ClusterGuard.Open)
            {
                into.Add(action);
            }
        }
    }

    /// <inheritdoc/>
    /// <remarks>Also false for an action that is not enabled; then <paramref name="next"/> is the same state.</remarks>
    public bool TryApply(
        in ClusterState<TState, TMessage> state, in ClusterAction action, out ClusterState<TState, TMessage> next)
    {
        next = state;
        if (ClusterGuards.Check(state, action, Options) != ClusterGuard.Open)
        {
            return false;
        }

        var reaction = _cache.GetOrAdd(state, action);
        if (reaction?.IsWithoutEffect == true)
        {
            return false;
        }

        var successor = _draft.After(state, action, Options, reaction);
        if (Within is not null && !Within(successor))
        {
            return false;
        }

        next = successor;
        return true;
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in ClusterState<TState, TMessage> state) => state.Digest;

    /// <inheritdoc/>
    public bool MayEnd(in ClusterState<TState, TMessage> state) => IsFinished?.Invoke(state) == true;

    /// <inheritdoc/>
    /// <remarks>The new instance shares the node, whose handlers are pure functions.</remarks>
    public ISystem<ClusterState<TState, TMessage>, ClusterAction> ForAnotherThread() =>
        new ClusterSystem<TState, TMessage>(Node, Options) { Within = Within, IsFinished = IsFinished };

    /// <inheritdoc/>
    public int BytesOf(in ClusterState<TState, TMessage> state) =>
        WaitingClusters<TState, TMessage>.BytesOf(state);

    /// <inheritdoc/>
    WaitingStates<ClusterState<TState, TMessage>> ICompactStates<ClusterState<TState, TMessage>>.NewLevel() =>
        new WaitingClusters<TState, TMessage>(Options.Processes);

    /// <inheritdoc/>
    /// <remarks>
    /// Drops, duplicates, and partitions belong to the network, whose index follows the last process's.
    /// </remarks>
    public int ProcessOf(in ClusterAction action) => action.Kind switch
    {
        ClusterActionKind.Drop or ClusterActionKind.Duplicate => Options.Processes,
        ClusterActionKind.Partition or ClusterActionKind.Heal => Options.Processes,
        _ => action.Process,
    };

    /// <inheritdoc/>
    /// <remarks>Faults are optional, but recovery from a fault, such as a restart, isn't.</remarks>
    public bool IsOptional(in ClusterAction action) => action.Kind is ClusterActionKind.Drop
        or ClusterActionKind.Duplicate or ClusterActionKind.Crash or ClusterActionKind.Partition
        or ClusterActionKind.Pause or ClusterActionKind.ClockJump;

    /// <inheritdoc/>
    ClusterState<TState, TMessage> ICanonical<ClusterState<TState, TMessage>>.Canonical(
        in ClusterState<TState, TMessage> state)
    {
        _symmetry ??= new(this, _draft);
        return _symmetry.Canonical(state);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Steps of two processes commute unless the history records both. A state constraint can exclude one order, so no
    /// actions are independent if one is set.
    /// </remarks>
    bool IIndependenceIn<ClusterState<TState, TMessage>, ClusterAction>.AreIndependent(
        ClusterState<TState, TMessage> state, ClusterAction one, ClusterAction other)
    {
        if (Within is not null || one.Process == other.Process)
        {
            return false;
        }

        if (!IsInput(one) || !IsInput(other))
        {
            return false;
        }

        return !ChangesHistory(state, one) || !ChangesHistory(state, other);
    }

    /// <inheritdoc/>
    public string Name(in ClusterState<TState, TMessage> state, in ClusterAction action) =>
        _describer.Name(state, action);

    /// <inheritdoc/>
    public void Disabled(in ClusterState<TState, TMessage> state, ICollection<DisabledAction> into)
    {
        _candidates.Clear();
        ClusterGuards.Candidates(state, Options, _candidates);
        foreach (var action in _candidates.ToImmutableArray())
        {
            var guard = ClusterGuards.Check(state, action, Options);
            if (guard is not ClusterGuard.Open and not ClusterGuard.NotThere)
            {
                into.Add(_describer.Disable(state, action, _describer.DescribeReason(action, guard)));
            }
            else if (guard == ClusterGuard.Open && !TryApply(state, action, out _))
            {
                into.Add(_describer.Disable(state, action, _describer.DescribeIgnored(_reactions, state, action)));
            }
        }
    }

    /// <inheritdoc/>
    public INarrator<ClusterState<TState, TMessage>, ClusterAction> Narrate() =>
        new ClusterNarrator<TState, TMessage>(this);

    private static bool IsInput(ClusterAction action) =>
        action.Kind is ClusterActionKind.Deliver or ClusterActionKind.FireTimer;

    private bool ChangesHistory(ClusterState<TState, TMessage> state, ClusterAction action) =>
        _cache.GetOrAdd(state, action)!.Client.Length > 0;

    private ClusterState<TState, TMessage> Start()
    {
        var effects = new Effects<TMessage>[Options.Processes];
        var states = new TState[Options.Processes];
        for (var i = 0; i < Options.Processes; i++)
        {
            effects[i] = new();
            states[i] = Node.Start(i, effects[i]);
        }

        _draft.Clear([.. states], ClientHistory.Empty(Options.Processes));
        _draft.Surroundings = new() { Faults = Options.Faults };
        for (var i = 0; i < Options.Processes; i++)
        {
            _draft.Apply(i, _draft.GetReaction(i, before: null, states[i], effects[i], isWithoutEffect: false));
        }

        return _draft.Finish();
    }
}
