using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Histories;

namespace Interview.Playback.Playground.Histories;

/// <summary>
/// The annotations on a history's operations: a position in a legal order, or a role in a contradiction.
/// </summary>
public sealed class HistoryMarks
{
    private readonly FrozenDictionary<int, HistoryMark> _marks;

    private HistoryMarks(IEnumerable<KeyValuePair<int, HistoryMark>> marks)
    {
        _marks = marks.ToFrozenDictionary();
    }

    /// <summary>
    /// Creates marks for a subset of operations. Indexes and order numbers are relative to that subset.
    /// </summary>
    internal static HistoryMarks Of(HistoryReport report, ImmutableArray<int> shown)
    {
        var indexes = shown.Index().ToDictionary(entry => entry.Item, entry => entry.Index);
        var marks = report.Linearizable.Outcome == Outcome.Legal
            ? MarkOrder(report.Linearizable.Order.Where(indexes.ContainsKey))
            : report.Cores.SelectMany(MarkContradiction);
        return new HistoryMarks(marks.Where(mark => indexes.ContainsKey(mark.Key))
            .Select(mark => KeyValuePair.Create(indexes[mark.Key], mark.Value)));
    }

    /// <summary>The mark of an operation, or null where it has none.</summary>
    public HistoryMark? Find(int operation) => _marks.GetValueOrDefault(operation);

    private static IEnumerable<KeyValuePair<int, HistoryMark>> MarkOrder(IEnumerable<int> order)
    {
        foreach (var (index, operation) in order.Index())
        {
            var number = (index + 1).ToString(CultureInfo.InvariantCulture);
            yield return KeyValuePair.Create(operation, new HistoryMark("order", number));
        }
    }

    private static IEnumerable<KeyValuePair<int, HistoryMark>> MarkContradiction(IllegalCore core) =>
        MarkAll(core.Operations, new HistoryMark("core", "!"))
            .Concat(MarkAll(core.Context, new HistoryMark("context", "+")));

    private static IEnumerable<KeyValuePair<int, HistoryMark>> MarkAll(
        ImmutableArray<int> operations, HistoryMark mark) =>
        operations.Select(operation => KeyValuePair.Create(operation, mark));
}

/// <summary>A mark in the picture.</summary>
/// <param name="Kind">What it means: <c>order</c>, <c>core</c> or <c>context</c>.</param>
/// <param name="Sign">The displayed symbol or number.</param>
public sealed record HistoryMark(string Kind, string Sign);
