using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Commands;

/// <summary>The base class for small transition systems defined by each state's guarded commands.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <param name="lanes">The processes shown in traces.</param>
internal abstract class GuardedSystem<TState>(params ImmutableArray<Lane> lanes)
    : ISystem<TState, GuardedCommand<TState>>, INarrated<TState, GuardedCommand<TState>>
    where TState : IEquatable<TState>, IDigested
{
    /// <summary>The processes shown in traces.</summary>
    public ImmutableArray<Lane> Lanes { get; } = lanes;

    /// <inheritdoc/>
    public abstract TState Initial { get; }

    /// <summary>The invariants to check, in the scenario's order.</summary>
    public abstract ImmutableArray<StateInvariant<TState>> Promises { get; }

    /// <inheritdoc/>
    public void Enabled(in TState state, ICollection<GuardedCommand<TState>> into)
    {
        foreach (var command in Commands(state).Where(command => command.Refusal is null))
        {
            into.Add(command);
        }
    }

    /// <inheritdoc/>
    public bool TryApply(in TState state, in GuardedCommand<TState> action, out TState next)
    {
        next = action.Next;
        return action.Refusal is null;
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in TState state)
    {
        var digest = new Fingerprint();
        state.AddTo(digest);
        return digest.SignedValue;
    }

    /// <inheritdoc/>
    public string Name(in TState state, in GuardedCommand<TState> action) => action.Name;

    /// <inheritdoc/>
    public void Disabled(in TState state, ICollection<DisabledAction> into)
    {
        foreach (var command in Commands(state))
        {
            if (command.Refusal is { } reason)
            {
                into.Add(new DisabledAction(command.Name, reason) { Lane = command.Lane, Kind = command.Kind });
            }
        }
    }

    /// <inheritdoc/>
    public INarrator<TState, GuardedCommand<TState>> Narrate() => new GuardedNarrator<TState>(this);

    /// <summary>Wraps the system as a model for interactive playback and search.</summary>
    public IModel ToModel() => new Model<TState, GuardedCommand<TState>>(
        this, this, [.. Promises.Select(promise => promise.Property)])
    {
        Needless = command => command.IsNeedless,
    };

    /// <summary>Returns a state's commands in a fixed order, including disabled ones with their reasons.</summary>
    public abstract IEnumerable<GuardedCommand<TState>> Commands(TState state);

    /// <summary>Returns the process variables to display: always the same variables, in the same order.</summary>
    /// <param name="lane">The process index.</param>
    public abstract IEnumerable<StateChange> Shown(TState state, int lane);

    /// <summary>Returns a step's virtual time in microseconds, or null for an untimed system.</summary>
    /// <param name="before">The state before it.</param>
    /// <param name="after">The state after it.</param>
    public virtual long? GetTime(TState before, TState after) => null;

    /// <summary>Records any events that precede the first step.</summary>
    public virtual void Begin(TraceWriter writer)
    {
    }

    /// <summary>Creates an enabled command.</summary>
    protected static GuardedCommand<TState> Can(string name, TState next, Action<TraceWriter> tell) =>
        new(name, Refusal: null, next, tell);

    /// <summary>Creates an enabled command that is traced as one event, with its name as the text.</summary>
    protected static GuardedCommand<TState> Can(string name, TState next, int lane, TraceEventKind kind) =>
        Can(name, next, writer => writer.AddEvent(lane, kind, Sentence(name)));

    /// <summary>Creates a command that drops a message and resends it. A run allows one such loss.</summary>
    /// <param name="what">The message, such as "the delete".</param>
    /// <param name="state">The state.</param>
    /// <param name="next">The state after the loss, or null if the run has already lost a message.</param>
    /// <param name="way">The sender, the receiver, and the message's name.</param>
    protected static GuardedCommand<TState> Resent(
        string what, TState state, TState? next, (int From, int To, string Message) way)
    {
        var name = $"{what} is lost";
        if (next is null)
        {
            const string Reason = "This run has lost one message already, and that's its limit.";
            return Cannot(name, state, Reason, way.From, TraceEventKind.Drop);
        }

        return Needless(Can(name, next, writer =>
        {
            writer.Drop(way.To, way.Message, Sentence(name));
            writer.Resend(way.From, way.Message, Sentence($"no answer comes, so {what} is sent again"));
        }));
    }

    /// <summary>Marks a command as skippable by searches.</summary>
    protected static GuardedCommand<TState> Needless(GuardedCommand<TState> command) =>
        command with { IsNeedless = true };

    /// <summary>Capitalizes a command's name and appends a period.</summary>
    protected static string Sentence(string name) => $"{char.ToUpperInvariant(name[0])}{name[1..]}.";

    /// <summary>Creates a disabled command with a reason.</summary>
    /// <param name="lane">The process that the command is about, or null if there is none.</param>
    /// <param name="kind">The kind of fault that the command would be, if any.</param>
    protected static GuardedCommand<TState> Cannot(
        string name, TState state, string reason, int? lane, TraceEventKind kind = TraceEventKind.Local) =>
        new(name, reason, state, _ => { }) { Lane = lane, Kind = kind };
}
