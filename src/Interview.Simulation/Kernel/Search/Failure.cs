namespace Interview.Simulation.Kernel.Search;

/// <summary>An exception that a system threw in a step.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
/// <param name="Exception">The exception that was thrown.</param>
/// <param name="Path">A shortest path to a state in which it throws.</param>
/// <param name="Choice">
/// The index of the action that throws among those enabled there; null if listing the actions throws.
/// </param>
/// <param name="Action">That action; the default value if <paramref name="Choice"/> is null.</param>
public sealed record Failure<TState, TAction>(
    Exception Exception, Path<TState, TAction> Path, int? Choice, TAction? Action);
