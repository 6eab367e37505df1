using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Transactions;

/// <summary>The version order of each list, inferred from committed reads.</summary>
/// <remarks>
/// A read reveals the order of a list's appends, so the longest read orders all observed appends (Elle, section 3).
/// Unobserved appends follow in an unknown order.
/// </remarks>
internal sealed class ListHistory
{
    private readonly Dictionary<(string Key, int Value), int> _appender = [];

    public ListHistory(IReadOnlyList<Transaction> transactions)
    {
        Transactions = transactions;
        foreach (var (i, step) in Steps<AppendStep>())
        {
            if (!_appender.TryAdd((step.Key, step.Value), i))
            {
                throw new ArgumentException(
                    $"{step.Value} is appended to {step.Key} twice; each value must be appended once.",
                    nameof(transactions));
            }
        }

        Reads = [.. Steps<ReadStep>().Where(read => transactions[read.Transaction].End == OperationEnd.Returned)];
        Keys =
        [
            .. Steps<AppendStep>().Select(item => item.Step.Key).Concat(Reads.Select(read => read.Step.Key))
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
        Orders = Keys.ToImmutableSortedDictionary(key => key, LongestRead, StringComparer.Ordinal);
    }

    public IReadOnlyList<Transaction> Transactions { get; }

    /// <summary>All reads of committed transactions, in the order of the history.</summary>
    public ImmutableArray<(int Transaction, ReadStep Step)> Reads { get; }

    /// <summary>The names of all lists, in ordinal order.</summary>
    public ImmutableArray<string> Keys { get; }

    /// <summary>The longest read of each list.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<int>> Orders { get; }

    /// <summary>Returns the index of the transaction that appended a value, or null.</summary>
    public int? GetAppender(string key, int value) =>
        _appender.TryGetValue((key, value), out var transaction) ? transaction : null;

    /// <summary>Whether the transaction that appended a value aborted.</summary>
    public bool IsAborted(string key, int value) =>
        GetAppender(key, value) is { } transaction && Transactions[transaction].End == OperationEnd.Failed;

    /// <summary>Whether the transaction that appended a value is known to have committed.</summary>
    public bool IsCommitted(string key, int value) =>
        GetAppender(key, value) is { } transaction && Transactions[transaction].End == OperationEnd.Returned;

    /// <summary>Returns the writer's final append if a read saw an intermediate version; otherwise null.</summary>
    public AppendStep? FinalAfter(int reader, ReadStep read)
    {
        if (read.Values.IsEmpty)
        {
            return null;
        }

        if (GetAppender(read.Key, read.Values[^1]) is not { } writer || writer == reader)
        {
            return null;
        }

        var final = Transactions[writer].Steps.OfType<AppendStep>().Last(append => append.Key == read.Key);
        return final.Value == read.Values[^1] ? null : final;
    }

    /// <summary>Whether a list's longest read has only distinct values that were actually appended.</summary>
    public bool HasOrder(string key) =>
        Orders[key].Distinct().Count() == Orders[key].Length
        && Orders[key].All(value => GetAppender(key, value) is not null);

    /// <summary>Whether a read is a prefix of its list's longest read.</summary>
    public bool IsInOrder(ReadStep read) => Orders[read.Key].AsSpan().StartsWith(read.Values.AsSpan());

    /// <summary>The appends of committed transactions that no read shows.</summary>
    public IEnumerable<(int Transaction, AppendStep Step)> Unread(string key) => Steps<AppendStep>().Where(item =>
        item.Step.Key == key
        && Transactions[item.Transaction].End == OperationEnd.Returned
        && !Orders[key].Contains(item.Step.Value));

    /// <summary>The steps of a kind, with the indexes of their transactions.</summary>
    public IEnumerable<(int Transaction, TStep Step)> Steps<TStep>()
        where TStep : ListStep
    {
        foreach (var (index, transaction) in Transactions.Index())
        {
            foreach (var step in transaction.Steps.OfType<TStep>())
            {
                yield return (index, step);
            }
        }
    }

    private ImmutableArray<int> LongestRead(string key) => Reads
        .Where(read => read.Step.Key == key)
        .Select(read => read.Step.Values)
        .DefaultIfEmpty([])
        .MaxBy(values => values.Length);
}
