using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>A message in the saga protocol.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Step">The one-based step number.</param>
/// <param name="Effect">For <see cref="SagaMessageKind.Seen"/>, the status that the reader observes.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct SagaMessage(SagaMessageKind Kind, int Step, SagaEffect Effect = SagaEffect.Nothing);

/// <summary>The kinds of saga messages.</summary>
public enum SagaMessageKind
{
    /// <summary>Asks a service to execute its step.</summary>
    Do,

    /// <summary>The step is done.</summary>
    Done,

    /// <summary>The step cannot be done.</summary>
    Refused,

    /// <summary>Asks a service to compensate its step.</summary>
    Undo,

    /// <summary>The step is compensated.</summary>
    Undone,

    /// <summary>The attempt to compensate failed.</summary>
    UndoFailed,

    /// <summary>Tells a service that its step is final.</summary>
    Confirm,

    /// <summary>The service has cleared its pending flag.</summary>
    Confirmed,

    /// <summary>A reader asks what a step did.</summary>
    Read,

    /// <summary>The answer to a reader.</summary>
    Seen,
}
