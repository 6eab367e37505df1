namespace Interview.Simulation.Kernel.Search;

/// <summary>One level of the search frontier, in discovery order.</summary>
internal abstract class WaitingStates<TState>
    where TState : IEquatable<TState>
{
    public abstract int Count { get; }

    /// <summary>The size of data shared between states, which per-state sizes exclude.</summary>
    public long SharedBytes { get; protected set; }

    /// <summary>Gets a state. Concurrent reads are safe while no states are being added.</summary>
    public abstract TState this[int index] { get; }

    /// <summary>Creates an empty level, using the system's compact storage if it has any.</summary>
    public static WaitingStates<TState> Of(object system) =>
        (system as ICompactStates<TState>)?.NewLevel() ?? new WaitingList<TState>();

    public abstract void Add(in TState state);

    public abstract void Clear();
}

/// <summary>A system that can store frontier states compactly by sharing their data.</summary>
internal interface ICompactStates<TState>
    where TState : IEquatable<TState>
{
    /// <summary>Creates compact storage for one level.</summary>
    WaitingStates<TState> NewLevel();
}

/// <summary>A frontier that stores states in a plain list.</summary>
internal sealed class WaitingList<TState> : WaitingStates<TState>
    where TState : IEquatable<TState>
{
    /// <summary>The approximate extra bytes per state without compact storage.</summary>
    private const int UnpackedBytes = 256;

    private readonly List<TState> _states = [];

    public override int Count => _states.Count;

    public override TState this[int index] => _states[index];

    /// <summary>Returns a state's size in this list, in bytes.</summary>
    public static int BytesOf<TAction>(ISystem<TState, TAction> system, in TState state) =>
        system.BytesOf(state) + (system is ICompactStates<TState> ? UnpackedBytes : 0);

    public override void Add(in TState state) => _states.Add(state);

    public override void Clear() => _states.Clear();
}
