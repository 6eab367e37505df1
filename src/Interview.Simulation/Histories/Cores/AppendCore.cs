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
        var blockingReturn = operations[blocking].Return;
        var reads = operations.Index()
            .Where(item => item.Item.Input.Verb == Verb.Read && item.Item.Return >= blockingReturn)
            .OrderBy(item => item.Item.Return)
            .Take(MaxReads);
        foreach (var (later, read) in reads)
        {
            // A write can explain missing data only if its value is a prefix of the result.
            var readText = textOf(read.Result!);
            var lastOverwriteReturn = operations
                .Where(operation => operation.Input.Verb == Verb.Write && operation.Call <= read.Return)
                .Where(write => IsVisibleIn(write, readText))
                .Max(operation => (long?)(operation.Return ?? long.MaxValue));
            var lost = operations.Index()
                .Where(item => item.Item.Return < read.Call)
                .Where(item => lastOverwriteReturn is null || item.Item.Call > lastOverwriteReturn)
                .Where(item => !IsVisibleIn(item.Item, readText))
                .ToList();
            if (lost.Count > 0)
            {
                // Prefer an append, because it identifies the missing value.
                var earlier = lost.LastOrDefault(item => item.Item.Input.Verb == Verb.Append, lost[^1]).Index;
                return new([earlier, later], [], IsMinimal: false);
            }
        }

        return null;

        bool IsVisibleIn(Operation<Request, string> operation, string readText) => operation.Input.Verb switch
        {
            Verb.Append => readText.Contains(textOf(operation.Input.Value), StringComparison.Ordinal),
            Verb.Write => readText.StartsWith(textOf(operation.Input.Value), StringComparison.Ordinal),
            _ => readText.StartsWith(textOf(operation.Result!), StringComparison.Ordinal),
        };
    }
}
