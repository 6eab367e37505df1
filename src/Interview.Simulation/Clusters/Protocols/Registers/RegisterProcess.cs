using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.Registers;

/// <summary>The state of either a register server or a client.</summary>
/// <typeparam name="TServer">The state of a server.</typeparam>
/// <param name="Server">The state of a server; null for a client.</param>
/// <param name="Client">The state of a client; the default for a server.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RegisterProcess<TServer>(TServer? Server, RegisterClient Client)
    where TServer : class, IEquatable<TServer>;

/// <summary>The state of a client.</summary>
/// <param name="Begun">How many operations it has begun: 1 while it writes, 2 from then on.</param>
/// <param name="Awaited">The ID of the pending request, or null.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RegisterClient(int Begun, int? Awaited);
