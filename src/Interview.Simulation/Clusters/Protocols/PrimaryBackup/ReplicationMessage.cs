using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.PrimaryBackup;

/// <summary>A message in the primary-backup protocol.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Epoch">The message's epoch, or the epoch of a replica's log.</param>
/// <param name="Number">
/// The number of a write, a count of writes, or, for <see cref="ReplicationMessageKind.Moved"/>, the primary's index.
/// </param>
/// <param name="Log">For <see cref="ReplicationMessageKind.Ship"/>, the primary's log.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ReplicationMessage(
    ReplicationMessageKind Kind, int Epoch = 0, int Number = 0, Sequence<int> Log = default);

/// <summary>The kinds of primary-backup messages.</summary>
internal enum ReplicationMessageKind
{
    /// <summary>The client writes.</summary>
    Write,

    /// <summary>The write is acknowledged.</summary>
    Written,

    /// <summary>The primary sends its log to a backup.</summary>
    Ship,

    /// <summary>A backup reports how many writes it has stored.</summary>
    Holds,

    /// <summary>A backup rejects a log because it has seen a newer epoch.</summary>
    Refuse,

    /// <summary>The primary tells the monitor that it is alive.</summary>
    Heartbeat,

    /// <summary>The monitor starts an epoch and requests a replica's log position.</summary>
    Seal,

    /// <summary>A replica reports its log's epoch and length.</summary>
    Sealed,

    /// <summary>The monitor makes a replica the primary of an epoch.</summary>
    Promote,

    /// <summary>The monitor tells the client where the primary is.</summary>
    Moved,
}
