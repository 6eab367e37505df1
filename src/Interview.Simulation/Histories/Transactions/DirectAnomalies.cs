namespace Interview.Simulation.Histories.Transactions;

/// <summary>Finds anomalies that don't require a cycle search.</summary>
internal static class DirectAnomalies
{
    /// <summary>Returns all direct anomalies, in history order within each kind.</summary>
    public static IEnumerable<Anomaly> Find(ListHistory history) =>
    [
        .. FindInternal(history),
        .. history.Reads.SelectMany(read => FindGarbage(history, read.Transaction, read.Step)),
        .. FindIncompatibleOrders(history),
        .. history.Reads.SelectMany(read => FindAbortedReads(history, read.Transaction, read.Step)),
        .. history.Reads.SelectMany(read => FindIntermediateReads(history, read.Transaction, read.Step)),
        .. history.Keys.SelectMany(key => FindDirtyUpdates(history, key)),
        .. FindLostUpdates(history),
    ];

    /// <summary>Whether a transaction appended to a list before reading it.</summary>
    public static bool FollowsOwnAppend(Transaction transaction, ReadStep read) =>
        OwnAppends(transaction, read).Any();

    private static IEnumerable<AppendStep> OwnAppends(Transaction transaction, ReadStep read) => transaction.Steps
        .TakeWhile(step => !ReferenceEquals(step, read))
        .OfType<AppendStep>()
        .Where(append => append.Key == read.Key);

    /// <summary>
    /// Finds reads that don't show exactly their transaction's earlier appends, with the latest at the end.
    /// </summary>
    private static IEnumerable<Anomaly> FindInternal(ListHistory history)
    {
        foreach (var (reader, read) in history.Reads)
        {
            var name = history.Transactions[reader].Name;
            int[] appended = [.. OwnAppends(history.Transactions[reader], read).Select(append => append.Value)];
            int[] ownSeen = [.. read.Values.Distinct().Where(value => history.GetAppender(read.Key, value) == reader)];
            int[] early = [.. ownSeen.Except(appended)];
            if (early.Length > 0)
            {
                yield return new Anomaly(
                    AnomalyKind.Internal,
                    [reader],
                    $"{name} read {read.Key} as {read.Text}, including the {early[0]} that it appended only later.");
            }
            else if (!ownSeen.SequenceEqual(appended) || (appended.Length > 0 && read.Values[^1] != appended[^1]))
            {
                yield return new Anomaly(
                    AnomalyKind.Internal,
                    [reader],
                    $"{name} appended {string.Join(" and then ", appended)} to {read.Key}, but later read it as "
                    + $"{read.Text}.");
            }
        }
    }

    private static IEnumerable<Anomaly> FindGarbage(ListHistory history, int reader, ReadStep read)
    {
        var name = history.Transactions[reader].Name;
        foreach (var value in read.Values.Where(value => history.GetAppender(read.Key, value) is null).Take(1))
        {
            yield return new Anomaly(
                AnomalyKind.Garbage, [reader], $"{name} read {value} in {read.Key}, which no transaction appended.");
        }

        if (read.Values.Distinct().Count() < read.Values.Length)
        {
            yield return new Anomaly(
                AnomalyKind.Garbage, [reader], $"{name} read {read.Key} as {read.Text}, with a duplicate value.");
        }
    }

    private static IEnumerable<Anomaly> FindIncompatibleOrders(ListHistory history) =>
        from read in history.Reads
        let longest = history.Reads.First(other => other.Step.Key == read.Step.Key
            && other.Step.Values.Length == history.Orders[read.Step.Key].Length)
        where !history.IsInOrder(read.Step)
        select new Anomaly(
            AnomalyKind.IncompatibleOrder,
            [longest.Transaction, read.Transaction],
            $"{history.Transactions[longest.Transaction].Name} read {read.Step.Key} as {longest.Step.Text} and "
            + $"{history.Transactions[read.Transaction].Name} as {read.Step.Text}: no order of appends gives both.");

    private static IEnumerable<Anomaly> FindAbortedReads(ListHistory history, int reader, ReadStep read) =>
        from value in read.Values
        where history.IsAborted(read.Key, value)
        let writer = history.GetAppender(read.Key, value)!.Value
        select new Anomaly(
            AnomalyKind.G1a,
            [writer, reader],
            $"{history.Transactions[reader].Name} read the {value} that {history.Transactions[writer].Name} appended "
            + $"to {read.Key}, but {history.Transactions[writer].Name} aborted.");

    private static IEnumerable<Anomaly> FindIntermediateReads(ListHistory history, int reader, ReadStep read)
    {
        if (history.FinalAfter(reader, read) is { } final)
        {
            var writer = history.GetAppender(final.Key, final.Value)!.Value;
            yield return new Anomaly(
                AnomalyKind.G1b,
                [writer, reader],
                $"{history.Transactions[reader].Name} read {read.Key} as {read.Text}, in the middle of "
                + $"{history.Transactions[writer].Name}, which went on to append {final.Value}.");
        }
    }

    private static IEnumerable<Anomaly> FindDirtyUpdates(ListHistory history, string key)
    {
        var order = history.Orders[key].Where(value => history.GetAppender(key, value) is not null).ToArray();
        var abortedIndex = Array.FindIndex(order, value => history.IsAborted(key, value));
        if (abortedIndex < 0)
        {
            yield break;
        }

        var committedIndex = Array.FindIndex(order, abortedIndex, value => history.IsCommitted(key, value));
        if (committedIndex >= 0)
        {
            var abortedWriter = history.GetAppender(key, order[abortedIndex])!.Value;
            var committedWriter = history.GetAppender(key, order[committedIndex])!.Value;
            yield return new Anomaly(
                AnomalyKind.DirtyUpdate,
                [abortedWriter, committedWriter],
                $"{history.Transactions[committedWriter].Name} appended {order[committedIndex]} to {key} after the "
                + $"{order[abortedIndex]} from {history.Transactions[abortedWriter].Name}, which aborted.");
        }
    }

    private static IEnumerable<Anomaly> FindLostUpdates(ListHistory history)
    {
        var updates = history.Reads
            .Where(read => IsReadBeforeAppend(history.Transactions[read.Transaction], read.Step))
            .Select(read => (read.Transaction, read.Step, history.Transactions[read.Transaction].Name))
            .ToArray();
        return
            from first in updates
            from second in updates
            where first.Transaction < second.Transaction && first.Step.Equals(second.Step)
            select new Anomaly(
                AnomalyKind.LostUpdate,
                [first.Transaction, second.Transaction],
                $"{first.Name} and {second.Name} both read {first.Step.Key} as {first.Step.Text} and both appended to "
                + "it: the later one did not see the earlier one.");
    }

    private static bool IsReadBeforeAppend(Transaction transaction, ReadStep read) =>
        !FollowsOwnAppend(transaction, read)
        && transaction.Steps.OfType<AppendStep>().Any(step => step.Key == read.Key);
}
