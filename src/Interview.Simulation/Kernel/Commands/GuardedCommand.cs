using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Commands;

/// <summary>
/// A candidate action in one state, with either its successor state or the reason that it is disabled.
/// </summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <param name="Name">A short label, such as "B acquires the lock with token 34".</param>
/// <param name="Refusal">A sentence that explains why the command is disabled, or null if it is enabled.</param>
/// <param name="Next">The successor state, or the current state if the command is disabled.</param>
/// <param name="Narrate">Writes the command's trace events. Does nothing if the command is disabled.</param>
/// <remarks>
/// E. W. Dijkstra, "Guarded Commands, Nondeterminacy and Formal Derivation of Programs", CACM 18(8), 1975. The guard,
/// effect, and description are defined together, so traces always match what a search explores.
/// </remarks>
internal sealed record GuardedCommand<TState>(string Name, string? Refusal, TState Next, Action<TraceWriter> Narrate)
    : IClassifiedAction
{
    /// <summary>Whether a search can skip this command, because any violation is reachable sooner without it.</summary>
    public bool IsNeedless { get; init; }

    /// <inheritdoc cref="DisabledAction.Lane"/>
    public int? Lane { get; init; }

    /// <summary>The kind of fault that a command is, if it's disabled or its first event doesn't show that.</summary>
    public TraceEventKind Kind { get; init; }
}
