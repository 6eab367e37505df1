using System.Collections.Immutable;
using Interview.Simulation.Histories.Transactions;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Which anomalies each isolation level forbids.</summary>
internal static class AnomalyReportExtensions
{
    /// <summary>Returns the detected anomalies that an isolation level forbids.</summary>
    public static ImmutableArray<Anomaly> ForbiddenBy(this AnomalyReport report, IsolationLevel level) =>
        [.. report.Anomalies.Where(anomaly => IsForbidden(anomaly.Kind, level))];

    /// <summary>Determines whether the history is valid at an isolation level.</summary>
    public static bool IsAcceptedBy(this AnomalyReport report, IsolationLevel level) =>
        report.ForbiddenBy(level).IsEmpty;

    private static bool IsForbidden(AnomalyKind kind, IsolationLevel level) => kind switch
    {
        AnomalyKind.Internal or AnomalyKind.Garbage or AnomalyKind.IncompatibleOrder or AnomalyKind.G0 => true,
        AnomalyKind.G1a or AnomalyKind.G1b or AnomalyKind.G1c or AnomalyKind.DirtyUpdate =>
            level >= IsolationLevel.ReadCommitted,
        AnomalyKind.LostUpdate or AnomalyKind.GSingle or AnomalyKind.GNonadjacent =>
            level >= IsolationLevel.SnapshotIsolation,
        _ => level >= IsolationLevel.RepeatableRead,
    };
}
