using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Sessions;

/// <summary>Checks session guarantees when the store's write order is unknown.</summary>
/// <remarks>
/// A guarantee holds if some total order of writes satisfies it, and each guarantee can use a different order. Such an
/// order exists if and only if the sessions' ordering constraints are acyclic. Within a session, an operation follows
/// another if it was called after the other returned. An indeterminate operation isn't ordered, but its write can be
/// read. If the write order is known, use <see cref="SessionGuarantees"/>.
/// </remarks>
public static class SessionOrders
{
    /// <summary>Checks whether each of the four session guarantees holds for some order of writes.</summary>
    /// <param name="history">The operations, in any order.</param>
    /// <param name="initial">The value of every object before its first write.</param>
    /// <returns>A verdict for each, in the order of <see cref="SessionGuarantee"/>, or why none can be given.</returns>
    public static SessionOrderReport Judge(IReadOnlyList<Operation<Request, string>> history, string initial = "0")
    {
        Operation<Request, string>[] operations = [.. history.Where(operation => operation.End != OperationEnd.Failed)];
        if (Refusal(operations, initial) is { } refusal)
        {
            return new SessionOrderReport(refusal, []);
        }

        var sources = operations.Select(operation => IndexOfSource(operations, operation)).ToArray();
        var constraints = new SessionConstraints(operations, sources);
        var verdicts = Enum.GetValues<SessionGuarantee>()
            .Select(guarantee => new SessionOrderVerdict(guarantee, constraints.FindCycle(guarantee)));
        return new SessionOrderReport(null, [.. verdicts]);
    }

    /// <summary>Returns the index of the write that an operation performs or reads from, or -1 if none.</summary>
    private static int IndexOfSource(Operation<Request, string>[] operations, Operation<Request, string> operation) =>
        Array.FindIndex(operations, other => other.Input == WriteSeen(operation));

    /// <summary>Returns the write that an operation performs or reads from.</summary>
    private static Request WriteSeen(Operation<Request, string> operation) =>
        operation.Input.Verb == Verb.Write
            ? operation.Input
            : Request.Write(operation.Input.Key, operation.Result ?? string.Empty);

    private static string? Refusal(Operation<Request, string>[] operations, string initial)
    {
        var unsupported = Array.Find(operations, operation => operation.Input.Verb is not (Verb.Read or Verb.Write));
        if (unsupported is not null)
        {
            return $"Only reads and writes can be checked, but the history has \"{unsupported.Input}\".";
        }

        var writes = operations.Select(operation => operation.Input).Where(input => input.Verb == Verb.Write).ToArray();
        var distinctWrites = writes.ToHashSet();
        if (writes.Length > distinctWrites.Count)
        {
            var duplicate = writes.GroupBy(write => write).First(group => group.Skip(1).Any()).Key;
            return $"\"{duplicate}\" appears twice, so there's no way to tell which one a read saw.";
        }

        var initialWriteIndex = Array.FindIndex(writes, write => write.Value == initial);
        if (initialWriteIndex >= 0)
        {
            return $"\"{writes[initialWriteIndex]}\" writes the initial value again, so there's no way to tell which "
                + "one a read saw.";
        }

        var unexplained = operations
            .Where(operation => operation is { Input.Verb: Verb.Read, End: OperationEnd.Returned })
            .FirstOrDefault(read => read.Result != initial && !distinctWrites.Contains(WriteSeen(read)));
        if (unexplained is not null)
        {
            return $"{unexplained.Client} read {unexplained.Result} from {unexplained.Input.Key}, "
                + "which no client wrote.";
        }

        return null;
    }
}

/// <summary>The results of checking session guarantees without a known write order.</summary>
/// <param name="Refusal">The reason that the history can't be checked, or null if it can.</param>
/// <param name="Verdicts">One verdict per guarantee, or empty if the history can't be checked.</param>
public sealed record SessionOrderReport(string? Refusal, ImmutableArray<SessionOrderVerdict> Verdicts);

/// <summary>The result of checking one session guarantee against all possible write orders.</summary>
/// <param name="Guarantee">The guarantee that was checked.</param>
/// <param name="Circle">Descriptions of ordering constraints that form a cycle, or empty if there is none.</param>
public sealed record SessionOrderVerdict(SessionGuarantee Guarantee, ImmutableArray<string> Circle)
{
    /// <summary>Whether some order of writes satisfies the guarantee.</summary>
    public bool Holds => Circle.IsEmpty;
}
