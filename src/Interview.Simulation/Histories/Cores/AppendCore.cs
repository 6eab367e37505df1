namespace Interview.Simulation.Histories.Cores;

/// <summary>Finds a read of a list or string that is missing data from an earlier operation.</summary>
internal static class AppendCore
{
    private const int MaxReads = 64;

    /// <summary>Returns the conflicting pair of operations, or null if none is found.</summary>
    /// <param name="operations">One object's operations, in invocation order.</param>
    /// <param name="blocking">The operation that the search couldn't linearize.</param>
    /// <param name="textOf">Converts a value or result to a string that appends only extend.</param>
    public static IllegalCore? FindNear(
        Operation<Request, string>[] operations, int blocking, Func<string, string> textOf)
    {
        var stuck = operations[blocking].Return;
        var reads = operations.Index().Where(item => item.Item.Input.Verb == Verb.Read && item.Item.Return >= stuck);
        foreach (var (later, read) in reads.OrderBy(read => read.Item.Return).Take(MaxReads))
        {
            // A write can explain missing data only if its value is a prefix of the result.
            var seen = textOf(read.Result!);
            var replacedUntil = operations
                .Where(operation =>
                    operation.Input.Verb == Verb.Write && operation.Call <= read.Return && Survives(operation, seen))
                .Max(operation => (long?)(operation.Return ?? long.MaxValue));
            var lost = operations.Index().Where(item =>
                item.Item.Return < read.Call && !(item.Item.Call <= replacedUntil) && !Survives(item.Item, seen));

            // Prefer an append, because it identifies the missing value.
            if (lost.OrderBy(item => item.Item.Input.Verb == Verb.Append).LastOrDefault() is (var earlier, not null))
            {
                return new([earlier, later], [], IsMinimal: false);
            }
        }

        return null;

        bool Survives(Operation<Request, string> one, string seen) => one.Input.Verb switch
        {
            Verb.Append => seen.Contains(textOf(one.Input.Value), StringComparison.Ordinal),
            Verb.Write => seen.StartsWith(textOf(one.Input.Value), StringComparison.Ordinal),
            _ => seen.StartsWith(textOf(one.Result!), StringComparison.Ordinal),
        };
    }
}
