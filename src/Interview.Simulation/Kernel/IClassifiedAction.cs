using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel;

/// <summary>An action that knows what kind of fault it is.</summary>
internal interface IClassifiedAction
{
    /// <summary>The kind of fault, or else <see cref="TraceEventKind.Local"/>.</summary>
    TraceEventKind Kind { get; }
}
