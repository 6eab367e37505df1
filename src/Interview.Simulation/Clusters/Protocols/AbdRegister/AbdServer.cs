using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.AbdRegister;

/// <summary>The state of a server of the ABD register.</summary>
/// <param name="Sequencer">The version of the stored value.</param>
/// <param name="Value">The stored value.</param>
/// <param name="Phase">The phase of the request in progress, or null if idle.</param>
internal sealed record AbdServer(Sequencer Sequencer, char Value, AbdPhase? Phase)
{
    /// <summary>Returns the state with the given version and value if they are newer; otherwise unchanged.</summary>
    public AbdServer Adopt(Sequencer sequencer, char value) =>
        sequencer.IsAfter(Sequencer) ? this with { Sequencer = sequencer, Value = value } : this;
}

/// <summary>A unique ABD version: a counter, with the writing server as a tiebreaker.</summary>
/// <param name="Clock">The version counter.</param>
/// <param name="Server">The server's process index.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Sequencer(int Clock, int Server)
{
    /// <summary>Whether this version is newer than another.</summary>
    public bool IsAfter(Sequencer other) => Clock > other.Clock || (Clock == other.Clock && Server > other.Server);
}

/// <summary>The phase of a client request that an ABD server is coordinating.</summary>
/// <param name="Request">The client's request ID.</param>
/// <param name="Client">The client's process index.</param>
internal closed record AbdPhase(int Request, int Client);

/// <summary>ABD phase 1: querying a majority for the latest version.</summary>
/// <param name="Request">The client's request ID.</param>
/// <param name="Client">The client's process index.</param>
/// <param name="Write">The value to write, or null for a read.</param>
/// <param name="Responses">What each server answered, or null.</param>
internal sealed record AbdQuery(int Request, int Client, char? Write, Sequence<AbdResponse?> Responses)
    : AbdPhase(Request, Client);

/// <summary>ABD phase 2: storing the version on a majority, even for a read.</summary>
/// <param name="Request">The client's request ID.</param>
/// <param name="Client">The client's process index.</param>
/// <param name="Read">The value to return, or null for a write.</param>
/// <param name="Acknowledged">A bitmask of the servers that have acknowledged the version.</param>
internal sealed record AbdRecord(int Request, int Client, char? Read, ulong Acknowledged) : AbdPhase(Request, Client);

/// <summary>A server's stored value and its version.</summary>
/// <param name="Sequencer">The version.</param>
/// <param name="Value">The value.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct AbdResponse(Sequencer Sequencer, char Value);

/// <summary>A message between ABD servers.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Request">The client's request ID.</param>
/// <param name="Version">The versioned value, or the default for message kinds that carry none.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct AbdMessage(AbdMessageKind Kind, int Request, AbdResponse Version);

/// <summary>The kinds of messages between ABD servers.</summary>
internal enum AbdMessageKind
{
    /// <summary>Requests a server's current version.</summary>
    Query,

    /// <summary>Replies with the current version and value.</summary>
    QueryAnswer,

    /// <summary>Asks a server to store a version.</summary>
    Record,

    /// <summary>Acknowledges a request to store a version.</summary>
    RecordAnswer,
}
