using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Simulation.Clusters.Protocols.Registers;

/// <summary>Converts recorded register operations into histories for the consistency checker.</summary>
public static class RegisterHistory
{
    private const string Register = "x";
    private const long ReadOperation = 0;

    /// <summary>A cache indexed by digest. Entries are replaced atomically, so threads can share it.</summary>
    private static readonly Verdict?[] Verdicts = new Verdict?[1 << 14];

    /// <summary>The register's sequential specification.</summary>
    public static RegisterModel Model { get; } = new(RegisterValue.Empty.ToString());

    /// <summary>Converts recorded operations to a history of register reads and writes.</summary>
    /// <param name="operations">
    /// The recorded operations. A write is encoded as its letter, and a read as 0 with a letter as its result.
    /// </param>
    public static ImmutableArray<Operation<Request, string>> Of(IEnumerable<RecordedOperation> operations) =>
        [.. operations.Select(GetOperation)];

    /// <summary>Determines whether a cluster's client history is linearizable for a single register.</summary>
    /// <param name="history">The history, such as <see cref="ClusterState{TState, TMessage}.History"/>.</param>
    /// <remarks>Recent results are cached, because many states in a search share a history.</remarks>
    public static bool IsLinearizable(ClientHistory history)
    {
        ref var slot = ref Verdicts[history.Digest % (ulong)Verdicts.Length];

        // Another thread can replace the slot's entry, so it's read only once.
        var cached = slot;
        if (cached is null || !cached.History.Equals(history))
        {
            var isLinearizable = Consistency.Linearizable(Model, Of(history.OnOneLine())).IsLegal;
            cached = new Verdict(history, isLinearizable);
            slot = cached;
        }

        return cached.IsLinearizable;
    }

    private static Operation<Request, string> GetOperation(RecordedOperation operation)
    {
        var client = string.Create(CultureInfo.InvariantCulture, $"{operation.Client}");
        var input = operation.Operation == ReadOperation
            ? Request.Read(Register)
            : Request.Write(Register, ((char)operation.Operation).ToString());
        return operation is { Result: { } result, Return: { } end }
            ? Operation.Returned(client, operation.Call, end, input, Answer(operation, result))
            : Operation.Unknown<Request, string>(client, operation.Call, input);
    }

    private static string Answer(RecordedOperation operation, long result) =>
        operation.Operation == ReadOperation ? ((char)result).ToString() : Request.Done;

    private sealed record Verdict(ClientHistory History, bool IsLinearizable);
}
