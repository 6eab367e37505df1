namespace Interview.Simulation.Scenarios;

/// <summary>A property that should hold in every run of a scenario.</summary>
/// <param name="Name">The name that question files use, such as <c>read-sees-write</c>.</param>
/// <param name="Text">A sentence that states the invariant.</param>
public sealed record Invariant(string Name, string Text);

/// <summary>The result of checking an invariant under a run's settings.</summary>
/// <param name="Holds">Whether it holds in every run under these settings.</param>
/// <param name="Reason">An explanation that uses this run's numbers.</param>
public sealed record InvariantVerdict(Invariant Invariant, bool Holds, string Reason);
