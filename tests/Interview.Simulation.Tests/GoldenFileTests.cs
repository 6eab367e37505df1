using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;
using Interview.Simulation.Histories.Transactions;
using Interview.Simulation.Tests.Fixtures;
using Interview.Simulation.Tests.Histories;

namespace Interview.Simulation.Tests;

public sealed class GoldenFileTests
{
    public static TheoryData<string> Registers => GoldenFile.Names("registers");

    public static TheoryData<string> Transactions => GoldenFile.Names("transactions");

    /// <summary>In: a history of registers. Out: the verdict.</summary>
    [Theory, MemberData(nameof(Registers))]
    public void A_history_is_judged_as_told(string name) => GoldenFile.Check(name, input =>
    {
        var history = HistoryText.Read(input);
        var result = Checker.LinearizableByKey(new RegisterModel(), history);
        string Lines(string title, IEnumerable<int> operations) =>
            $"{title}\n{string.Concat(operations.Select(operation => $"  {HistoryText.Line(history[operation])}\n"))}";
        return result.Core is { } core
            ? Lines("Illegal. These contradict each other:", core.Operations)
                + (core.Context.IsEmpty ? string.Empty : Lines("Given that at some time:", core.Context))
            : Lines($"{result.Outcome}. One order:", result.Order);
    });

    /// <summary>In: transactions. Out: the anomalies, and the levels that accept them.</summary>
    [Theory, MemberData(nameof(Transactions))]
    public void Transactions_are_judged_as_told(string name) => GoldenFile.Check(name, input =>
    {
        var report = Consistency.ListAppend(TransactionText.Read(input));
        var accepting = Enum.GetValues<IsolationLevel>().Where(report.IsAcceptedBy).Select(level => level.ToString());
        return string.Concat(report.Anomalies.Select(anomaly => $"{anomaly.Kind}: {anomaly.Sentence}\n"))
            + $"Accepted by: {string.Join(", ", accepting.DefaultIfEmpty("none"))}\n";
    });

    [Fact]
    public void A_difference_is_shown_by_its_first_line() => Assert.Equal(
        "line 2 differs.\nexpected: b\nbut got:  (the end)", GoldenFile.FirstDifference("a\nb", "a"));
}
