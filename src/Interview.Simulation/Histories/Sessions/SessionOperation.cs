using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Sessions;

/// <summary>A session's read or write, with its position in the store's write order.</summary>
/// <param name="Client">The client that owns the session.</param>
/// <param name="IsWrite">Whether it is a write; otherwise a read.</param>
/// <param name="Key">The key that is accessed.</param>
/// <param name="Position">
/// For a write, its one-based position among all writes, such as a log index. For a read, the position of the latest
/// write that it saw for the key, or 0.
/// </param>
public sealed record SessionOperation(string Client, bool IsWrite, string Key, long Position)
{
    /// <summary>Creates a write at a position in the store's write order.</summary>
    /// <param name="client">The client that owns the session.</param>
    /// <param name="key">The key that is accessed.</param>
    /// <param name="position">The one-based position among all writes.</param>
    public static SessionOperation Write(string client, string key, long position) =>
        new(client, IsWrite: true, key, position);

    /// <summary>Creates a read that observed the write at a given position.</summary>
    /// <param name="client">The client that owns the session.</param>
    /// <param name="key">The key that is accessed.</param>
    /// <param name="position">The position of the newest write of the key that it saw, or 0.</param>
    public static SessionOperation Read(string client, string key, long position) =>
        new(client, IsWrite: false, key, position);

    /// <summary>Converts a history's completed reads and writes to session operations, in invocation order.</summary>
    /// <param name="history">The reads and writes. Operations without a result are skipped.</param>
    /// <param name="order">The distinct writes, in the order that the store applied them.</param>
    /// <exception cref="ArgumentException">An answered write is not in the order.</exception>
    public static ImmutableArray<SessionOperation> Of(
        IEnumerable<Operation<Request, string>> history, IEnumerable<Request> order)
    {
        var positions = order.Index().ToDictionary(item => item.Item, item => item.Index + 1L);
        var completed = history
            .Where(operation => operation.End == OperationEnd.Returned)
            .OrderBy(operation => operation.Call);
        var operations = ImmutableArray.CreateBuilder<SessionOperation>();
        foreach (var operation in completed)
        {
            var request = operation.Input;
            if (request.Verb == Verb.Read)
            {
                var writeSeen = Request.Write(request.Key, operation.Result!);
                operations.Add(Read(operation.Client, request.Key, positions.GetValueOrDefault(writeSeen)));
            }
            else if (request.Verb == Verb.Write && positions.TryGetValue(request, out var position))
            {
                operations.Add(Write(operation.Client, request.Key, position));
            }
            else
            {
                throw new ArgumentException($"\"{request}\" has no place in the order.", nameof(history));
            }
        }

        return operations.ToImmutable();
    }
}
