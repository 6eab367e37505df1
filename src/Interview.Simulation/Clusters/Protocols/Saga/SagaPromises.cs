using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.Saga;

/// <summary>The atomicity and isolation properties of a saga, as predicates over process states.</summary>
internal static class SagaPromises
{
    /// <summary>
    /// The property that every run eventually completes or compensates all steps. It holds if failures are bounded.
    /// </summary>
    public static Property<ClusterState<SagaProcess, SagaMessage>> Ends { get; } =
        new(
            "eventually, all steps complete or all are compensated",
            PropertyKind.Eventually,
            state => IsClean(state.Nodes));

    /// <summary>
    /// The invariant that no reader acts on a change that is later compensated. It holds only with pending flags.
    /// </summary>
    public static Property<ClusterState<SagaProcess, SagaMessage>> IsIsolated { get; } =
        new("no reader acts on a state that is undone later", PropertyKind.Always, state => !IsMisled(state.Nodes));

    /// <summary>The termination and isolation properties.</summary>
    public static ImmutableArray<Property<ClusterState<SagaProcess, SagaMessage>>> Properties { get; } =
        [Ends, IsIsolated];

    /// <summary>Determines whether the saga has ended either fully completed or fully compensated.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool IsClean(IReadOnlyList<SagaProcess> processes)
    {
        var services = processes.OfType<SagaService>().ToArray();
        return ((SagaOrchestrator)processes[0]).Stage switch
        {
            SagaStage.Done => Array.TrueForAll(services, service => service.Effect == SagaEffect.Done),
            SagaStage.Compensated => Array.TrueForAll(services, service => !service.IsInForce),
            _ => false,
        };
    }

    /// <summary>Determines whether the reader acted on a result of step 1 that was then compensated.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static bool IsMisled(IReadOnlyList<SagaProcess> processes) =>
        processes[1] is SagaService { Effect: SagaEffect.Undone } && processes[^1] is SagaReader { HasActed: true };

    /// <summary>Counts committed local transactions, including compensations but not confirmations.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static int Commits(IEnumerable<SagaProcess> processes) =>
        processes.OfType<SagaService>().Sum(service => service.Commits);
}
