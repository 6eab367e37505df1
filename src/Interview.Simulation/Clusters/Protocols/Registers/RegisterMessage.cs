namespace Interview.Simulation.Clusters.Protocols.Registers;

/// <summary>A message between the clients and the servers of a register, or among the servers.</summary>
/// <typeparam name="TInternal">The type of server-to-server messages.</typeparam>
/// <param name="Kind">The message kind.</param>
/// <param name="Request">The client's request ID, or 0 between servers.</param>
/// <param name="Value">The value to write or that was read; otherwise <see cref="RegisterValue.Empty"/>.</param>
/// <param name="Internal">The server-to-server payload, or the default in a client request or reply.</param>
public sealed record RegisterMessage<TInternal>(
    RegisterMessageKind Kind, int Request, char Value, TInternal Internal)
    where TInternal : struct, IEquatable<TInternal>;

/// <summary>The kinds of register messages.</summary>
public enum RegisterMessageKind
{
    /// <summary>A client asks to write.</summary>
    Put,

    /// <summary>A client asks to read.</summary>
    Get,

    /// <summary>A server acknowledges a write.</summary>
    PutOk,

    /// <summary>A server returns the value for a read.</summary>
    GetOk,

    /// <summary>A message among servers.</summary>
    Internal,
}

/// <summary>Special register values. Ordinary values are letters, one per client.</summary>
public static class RegisterValue
{
    /// <summary>The value before the first write.</summary>
    public const char Empty = '-';
}
