using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>A Raft log entry.</summary>
/// <param name="Term">The term in which a leader created the entry; at least 1.</param>
/// <param name="Command">The command to apply to the register.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RaftEntry(int Term, RaftCommand Command);

/// <summary>A command for the replicated register, with its client and serial number.</summary>
/// <param name="Kind">The operation.</param>
/// <param name="Value">The value to write or add; otherwise 0.</param>
/// <param name="Client">The number of the client's process; -1 for a command that no client sent.</param>
/// <param name="Serial">The client's one-based serial number, which stays the same on retries.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RaftCommand(RaftCommandKind Kind, long Value, int Client, int Serial)
{
    /// <summary>The empty command that a new leader appends to start its term.</summary>
    public static RaftCommand NoOp { get; } = new(RaftCommandKind.NoOp, Value: 0, Client: -1, Serial: 0);

    /// <summary>The command's kind and value, encoded as an operation for client histories.</summary>
    /// <remarks>The lowest two bits hold the kind.</remarks>
    public long Code => (Value << 2) | (long)Kind;
}

/// <summary>The kinds of register commands. Histories and digests include the numeric values.</summary>
public enum RaftCommandKind
{
    /// <summary>Does nothing.</summary>
    NoOp,

    /// <summary>Sets the register, and returns what it was set to.</summary>
    Write,

    /// <summary>Adds to the register and returns the sum. Not idempotent.</summary>
    Add,

    /// <summary>Returns the register's value. Reads are never logged.</summary>
    Read,
}
