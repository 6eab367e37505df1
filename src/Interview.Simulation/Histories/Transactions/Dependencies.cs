using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Transactions;

/// <summary>Infers transaction dependencies from reads.</summary>
internal static class Dependencies
{
    /// <summary>Returns the dependencies, sorted by source, target, and kind.</summary>
    /// <param name="history">The transactions and the version order of each list.</param>
    /// <param name="keys">The lists whose longest read gives an order.</param>
    public static ImmutableArray<Dependency> Find(ListHistory history, IEnumerable<string> keys) =>
    [
        .. keys.SelectMany(key => WriteWrite(history, key).Concat(Reads(history, key)))
            .Where(edge => edge.From != edge.To)
            .OrderBy(edge => (edge.From, edge.To, edge.Kind)),
    ];

    private static IEnumerable<Dependency> WriteWrite(ListHistory history, string key)
    {
        var order = UnabortedValues(history, key, 0).ToArray();
        if (order.Length == 0)
        {
            yield break;
        }

        foreach (var (earlier, later) in order.Zip(order.Skip(1)))
        {
            yield return CreateWriteWrite(history, key, earlier, later);
        }

        foreach (var unread in history.Unread(key))
        {
            yield return CreateWriteWrite(history, key, order[^1], unread.Step.Value);
        }
    }

    private static Dependency CreateWriteWrite(ListHistory history, string key, int earlier, int later)
    {
        var from = history.GetAppender(key, earlier)!.Value;
        var to = history.GetAppender(key, later)!.Value;
        return new Dependency(
            from,
            to,
            DependencyKind.WriteWrite,
            $"{history.Transactions[from].Name} appended {earlier} to {key}, and {history.Transactions[to].Name} "
            + $"appended {later} after it");
    }

    private static IEnumerable<Dependency> Reads(ListHistory history, string key)
    {
        foreach (var (reader, read) in history.Reads.Where(read => read.Step.Key == key))
        {
            // An intermediate version was never installed, so reading it is G1b rather than a dependency.
            if (DirectAnomalies.FollowsOwnAppend(history.Transactions[reader], read)
                || history.FinalAfter(reader, read) is not null)
            {
                continue;
            }

            if (FindLastAppender(history, read) is { } writer)
            {
                yield return CreateWriteRead(history, writer, reader, read);
            }

            // A read that contradicts the longest read has no position in the version order, so no known successor.
            if (!history.IsInOrder(read))
            {
                continue;
            }

            // Unobserved appends are known only to follow everything that was read.
            var next = UnabortedValues(history, key, read.Values.Length).Take(1).ToArray();
            var successors = next.Length > 0 ? next : history.Unread(key).Select(item => item.Step.Value);
            foreach (var value in successors)
            {
                yield return CreateReadWrite(history, reader, read, value);
            }
        }
    }

    /// <summary>Returns the transaction that appended a read's last value, unless it aborted.</summary>
    private static int? FindLastAppender(ListHistory history, ReadStep read)
    {
        if (read.Values.IsEmpty || history.IsAborted(read.Key, read.Values[^1]))
        {
            return null;
        }

        return history.GetAppender(read.Key, read.Values[^1]);
    }

    private static Dependency CreateWriteRead(ListHistory history, int writer, int reader, ReadStep read) => new(
        writer,
        reader,
        DependencyKind.WriteRead,
        $"{history.Transactions[reader].Name} read the {read.Values[^1]} that {history.Transactions[writer].Name} "
        + $"appended to {read.Key}");

    private static Dependency CreateReadWrite(ListHistory history, int reader, ReadStep read, int value)
    {
        var writer = history.GetAppender(read.Key, value)!.Value;
        return new Dependency(
            reader,
            writer,
            DependencyKind.ReadWrite,
            $"{history.Transactions[reader].Name} read {read.Key} as {read.Text}, without the {value} that "
            + $"{history.Transactions[writer].Name} appended");
    }

    /// <summary>Returns the observed, non-aborted values of a list, starting at an index.</summary>
    private static IEnumerable<int> UnabortedValues(ListHistory history, string key, int from) =>
        history.Orders[key].Skip(from).Where(value => !history.IsAborted(key, value));
}
