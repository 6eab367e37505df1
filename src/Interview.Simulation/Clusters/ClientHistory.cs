using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>Each client's operations and results, with the observable order of calls and returns.</summary>
/// <param name="Clients">The operations of each process, in order; empty for a server.</param>
/// <remarks>
/// Instead of timestamps, each operation records which operations had completed when it began. Runs that differ only in
/// timing that clients can't observe have equal histories, which keeps the state space small.
/// </remarks>
public readonly record struct ClientHistory(Sequence<Sequence<ClientOperation>> Clients)
{
    /// <summary>A hash of the history that is stable across OS processes.</summary>
    public ulong Digest
    {
        get
        {
            var digest = new Fingerprint();
            AddTo(digest);
            return digest.Value;
        }
    }

    /// <summary>Creates a history with no operations.</summary>
    /// <param name="processes">The number of processes; at least 0.</param>
    public static ClientHistory Empty(int processes) => new(Sequence.Repeat<Sequence<ClientOperation>>(processes, []));

    /// <summary>Returns the history after a client invokes an operation.</summary>
    /// <param name="client">
    /// The client's process index. Any pending operation of the client is abandoned, as after a crash: its outcome
    /// stays unknown.
    /// </param>
    /// <param name="operation">The operation, in a model-defined encoding.</param>
    public ClientHistory Invoke(int client, long operation)
    {
        var seen = ImmutableArray.CreateBuilder<int>(Clients.Count);
        for (var other = 0; other < Clients.Count; other++)
        {
            seen.Add(other == client ? ClientOperation.None : LastComplete(Clients[other]));
        }

        var begun = new ClientOperation(operation, Result: null, Sequence.Over(seen.MoveToImmutable()));
        return new(Clients.With(client, Clients[client].Add(begun)));
    }

    /// <summary>Returns the history after a client's pending operation completes.</summary>
    /// <param name="client">The client's process index.</param>
    /// <param name="result">The result, in a model-defined encoding.</param>
    /// <exception cref="InvalidOperationException">The client has no pending operation.</exception>
    public ClientHistory Return(int client, long result)
    {
        if (!IsWaiting(client))
        {
            throw new InvalidOperationException(NothingBegun(client));
        }

        var operations = Clients[client];
        var last = operations.Count - 1;
        return new(Clients.With(client, operations.With(last, operations[last] with { Result = result })));
    }

    /// <summary>Returns all clients' operations in invocation order.</summary>
    /// <remarks>An alias of <see cref="OnOneLine"/> that matches the name used by timed runs.</remarks>
    public ImmutableArray<RecordedOperation> Operations() => OnOneLine();

    /// <summary>Returns the operations with their calls and returns placed on a single timeline.</summary>
    /// <returns>
    /// The operations in invocation order. Calls and returns are numbered from 0, preserving which operations are
    /// sequential and which are concurrent.
    /// </returns>
    public ImmutableArray<RecordedOperation> OnOneLine() => new ClientTimeline(this).Operations();

    internal ClientHistory After(int client, ReadOnlySpan<ClientEvent> events)
    {
        var history = this;
        foreach (var clientEvent in events)
        {
            history = clientEvent.IsReturn
                ? history.Return(client, clientEvent.Value)
                : history.Invoke(client, clientEvent.Value);
        }

        return history;
    }

    /// <summary>Whether a client has begun an operation that has not returned.</summary>
    /// <param name="client">The client's process index.</param>
    public bool IsWaiting(int client)
    {
        var operations = Clients[client];
        return operations.Count > 0 && operations[^1].Result is null;
    }

    internal static string NothingBegun(int client) =>
        $"Process {client} returns from an operation that it did not begin.";

    internal void AddTo(Fingerprint digest)
    {
        foreach (var operations in Clients)
        {
            digest.Add(operations.Count);
            foreach (var operation in operations)
            {
                digest.Add(operation.Operation).Add(operation.Result is null ? 0 : 1).Add(operation.Result ?? 0);
                foreach (var index in operation.Seen)
                {
                    digest.Add(index);
                }
            }
        }
    }

    private static int LastComplete(Sequence<ClientOperation> operations)
    {
        var index = operations.Count - 1;
        while (index >= 0 && operations[index].Result is null)
        {
            index--;
        }

        return index;
    }
}

/// <summary>One operation of a client.</summary>
/// <param name="Operation">The operation, in a model-defined encoding.</param>
/// <param name="Result">The result, or null if the operation is pending.</param>
/// <param name="Seen">
/// For each process, the index of its last operation that had completed when this one began, or <see cref="None"/>. The
/// client's own entry is always <see cref="None"/>.
/// </param>
public readonly record struct ClientOperation(long Operation, long? Result, Sequence<int> Seen)
{
    /// <summary>The index that means that no operation had completed.</summary>
    public const int None = -1;
}
