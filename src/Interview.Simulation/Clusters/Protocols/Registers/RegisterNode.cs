using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.Registers;

/// <summary>
/// The base class for replicated register protocols. Each client writes a unique letter and then reads; subclasses
/// implement the servers.
/// </summary>
/// <typeparam name="TServer">The state of a server.</typeparam>
/// <typeparam name="TInternal">The type of server-to-server messages.</typeparam>
/// <remarks>
/// Servers are processes 0 to S - 1, followed by clients. Client c sends Put(request c) to server c mod S. On the
/// matching PutOk, it sends Get(request 2c) to server (c + 1) mod S, and finishes on the matching GetOk. It ignores
/// other messages, like the clients in Stateright's register models. In the history, a write is its letter and returns
/// 0; a read is 0 and returns the letter.
/// </remarks>
public abstract class RegisterNode<TServer, TInternal>
    : INode<RegisterProcess<TServer>, RegisterMessage<TInternal>>,
        INarratedNode<RegisterProcess<TServer>, RegisterMessage<TInternal>>
    where TServer : class, IEquatable<TServer>
    where TInternal : struct, IEquatable<TInternal>
{
    private const int ReadOperation = 0;
    private const int WriteResult = 0;

    /// <summary>Initializes a register with the given number of servers.</summary>
    /// <param name="servers">The number of servers, which are indexed first; from 1 to 63.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is out of range.</exception>
    protected RegisterNode(int servers)
    {
        Cluster.CheckRange(servers, 1, 63, nameof(servers));
        Servers = servers;
    }

    /// <summary>The number of servers.</summary>
    public int Servers { get; }

    /// <summary>The number of servers in a majority.</summary>
    protected int Majority => (Servers / 2) + 1;

    /// <inheritdoc/>
    public RegisterProcess<TServer> Start(int self, Effects<RegisterMessage<TInternal>> effects)
    {
        if (self < Servers)
        {
            return new(StartServer(self, effects), default);
        }

        var letter = (char)('A' + self - Servers);
        effects.Invoke(letter);
        effects.Send(self % Servers, new(RegisterMessageKind.Put, Request: self, letter, Internal: default));
        return new(null, new RegisterClient(Begun: 1, Awaited: self));
    }

    /// <inheritdoc/>
    public RegisterProcess<TServer> On(
        int self,
        in RegisterProcess<TServer> state,
        in Input<RegisterMessage<TInternal>> input,
        Effects<RegisterMessage<TInternal>> effects)
    {
        if (state.Server is not { } server)
        {
            return new(null, OnClient(self, state.Client, input.Message, effects));
        }

        if (input.Kind == InputKind.Timer)
        {
            return new(OnTimer(self, server, input.Timer, effects), default);
        }

        return new(OnServer(self, server, input.From, input.Message, effects), default);
    }

    /// <inheritdoc/>
    /// <remarks>A crashed client abandons its pending request.</remarks>
    public RegisterProcess<TServer> Restart(
        int self, in RegisterProcess<TServer> crashed, Effects<RegisterMessage<TInternal>> effects) =>
        crashed.Server is { } server
            ? new(RestartServer(self, server, effects), default)
            : new(null, crashed.Client with { Awaited = null });

    /// <inheritdoc/>
    public void AddTo(in RegisterProcess<TServer> state, Fingerprint digest)
    {
        digest.Add(state.Client.Begun).Add(state.Client.Awaited ?? -1);
        if (state.Server is { } server)
        {
            AddServerTo(server, digest);
        }
    }

    /// <inheritdoc/>
    public void AddTo(in RegisterMessage<TInternal> message, Fingerprint digest)
    {
        digest.Add((int)message.Kind).Add(message.Request).Add(message.Value);
        AddInternalTo(message.Internal, digest);
    }

    /// <inheritdoc/>
    public Lane Lane(int self) => self < Servers
        ? new(string.Create(CultureInfo.InvariantCulture, $"S{self + 1}"), "server")
        : new(string.Create(CultureInfo.InvariantCulture, $"C{self - Servers + 1}"), "client");

    /// <inheritdoc/>
    public string Describe(in RegisterMessage<TInternal> message) => message.Kind switch
    {
        RegisterMessageKind.Put or RegisterMessageKind.GetOk => $"{message.Kind}({message.Value})",
        RegisterMessageKind.Internal => DescribeInternal(message.Internal),
        _ => message.Kind.ToString(),
    };

    /// <inheritdoc/>
    public void Describe(int self, in RegisterProcess<TServer> state, ICollection<StateChange> into)
    {
        if (state.Server is { } server)
        {
            DescribeServer(server, into);
        }
    }

    /// <inheritdoc/>
    public string DescribeOperation(long operation) =>
        operation == ReadOperation ? "its read" : $"its write of {(char)operation}";

    /// <inheritdoc/>
    public string DescribeResult(long operation, long result) =>
        operation == ReadOperation ? $"{(char)result}" : "an acknowledgement";

    /// <inheritdoc/>
    public string? WhyIgnored(
        int self, in RegisterProcess<TServer> state, in Input<RegisterMessage<TInternal>> input) =>
        state.Server is { } server
            ? WhyIgnored(server, input.Message)
            : $"{Lane(self).Id} is waiting for a different response.";

    /// <summary>Returns a server's initial state.</summary>
    /// <param name="self">The server's process index.</param>
    protected abstract TServer StartServer(int self);

    /// <summary>Starts a server for the first time; override it to set timers or to send first messages.</summary>
    /// <param name="self">The server's process index.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    protected virtual TServer StartServer(int self, Effects<RegisterMessage<TInternal>> effects) => StartServer(self);

    /// <summary>Handles a timer that a server has set.</summary>
    /// <param name="self">The server's process index.</param>
    /// <param name="state">The server's current state.</param>
    /// <param name="timer">The ID of the timer that expired.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    /// <returns>The server's next state.</returns>
    /// <remarks>Unless it's overridden, <see cref="OnServer"/> gets the timer, with null as its message.</remarks>
    protected virtual TServer OnTimer(
        int self, TServer state, int timer, Effects<RegisterMessage<TInternal>> effects) =>
        OnServer(self, state, self, null!, effects);

    /// <summary>Handles a message to a server.</summary>
    /// <param name="self">The server's process index.</param>
    /// <param name="state">The server's current state.</param>
    /// <param name="from">The sender's process index.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    /// <returns>The server's next state.</returns>
    protected abstract TServer OnServer(
        int self,
        TServer state,
        int from,
        in RegisterMessage<TInternal> message,
        Effects<RegisterMessage<TInternal>> effects);

    /// <summary>Returns a server's state after a restart, keeping only durable data.</summary>
    /// <param name="crashed">Its state at the moment of the crash.</param>
    protected abstract TServer RestartServer(TServer crashed);

    /// <summary>Restarts a crashed server. A crash cancels all timers, so override this to set them again.</summary>
    /// <param name="self">The server's process index.</param>
    /// <param name="crashed">Its state at the moment of the crash.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    protected virtual TServer RestartServer(int self, TServer crashed, Effects<RegisterMessage<TInternal>> effects) =>
        RestartServer(crashed);

    /// <summary>Adds the state of a server to a digest.</summary>
    protected abstract void AddServerTo(TServer server, Fingerprint digest);

    /// <summary>Adds a server-to-server message to a digest.</summary>
    /// <param name="message">The server-to-server payload, or the default in a client request or reply.</param>
    protected abstract void AddInternalTo(in TInternal message, Fingerprint digest);

    /// <summary>Describes a server-to-server message as a noun phrase for the trace.</summary>
    protected abstract string DescribeInternal(in TInternal message);

    /// <summary>Adds the server variables to show in a trace.</summary>
    /// <param name="server">The server's current state.</param>
    /// <param name="into">The collection that receives the variables.</param>
    protected abstract void DescribeServer(TServer server, ICollection<StateChange> into);

    /// <summary>
    /// Returns a sentence that explains why a server ignores a message, or null for the default text.
    /// </summary>
    /// <param name="server">The server's current state.</param>
    protected virtual string? WhyIgnored(TServer server, in RegisterMessage<TInternal> message) => null;

    /// <summary>Sends a message to all other servers.</summary>
    /// <param name="self">The sender's process index.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    protected void Broadcast(int self, in TInternal message, Effects<RegisterMessage<TInternal>> effects)
    {
        for (var other = 0; other < Servers; other++)
        {
            if (other != self)
            {
                effects.Send(other, ToServer(message));
            }
        }
    }

    /// <summary>Wraps a payload in a server-to-server message.</summary>
    protected static RegisterMessage<TInternal> ToServer(in TInternal message) =>
        new(RegisterMessageKind.Internal, 0, RegisterValue.Empty, message);

    /// <summary>Creates the reply that acknowledges a client's write.</summary>
    /// <param name="request">The client's request ID.</param>
    protected static RegisterMessage<TInternal> Written(int request) =>
        new(RegisterMessageKind.PutOk, request, RegisterValue.Empty, default);

    /// <summary>Creates the reply to a client's read.</summary>
    /// <param name="request">The client's request ID.</param>
    protected static RegisterMessage<TInternal> ReadOf(int request, char value) =>
        new(RegisterMessageKind.GetOk, request, value, default);

    private RegisterClient OnClient(
        int self,
        RegisterClient state,
        in RegisterMessage<TInternal> message,
        Effects<RegisterMessage<TInternal>> effects)
    {
        if (message.Request != state.Awaited)
        {
            return state;
        }

        switch (message.Kind)
        {
            case RegisterMessageKind.PutOk:
                effects.Return(WriteResult);
                effects.Invoke(ReadOperation);
                var request = 2 * self;
                effects.Send(
                    (self + 1) % Servers, new(RegisterMessageKind.Get, request, RegisterValue.Empty, default));
                return new RegisterClient(Begun: 2, Awaited: request);
            case RegisterMessageKind.GetOk:
                effects.Return(message.Value);
                return state with { Awaited = null };
            default:
                return state;
        }
    }
}
