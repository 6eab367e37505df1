using Interview.Playback.Playground.Histories;
using Interview.Simulation.Histories;

namespace Interview.Playback.Tests.Playground;

public sealed class HistoryChecksTests
{
    // Two textbook histories: Herlihy and Wing's new-old inversion, and two writers who each miss the other.
    [Theory]
    [InlineData("A 0..9 write x 1 ; B 1..2 read x -> 1 ; C 3..4 read x -> 0", "x illegal, sequential legal")]
    [InlineData(
        "A 0..1 write x 1 ; A 2..3 read y -> 0 ; B 0..1 write y 1 ; B 2..3 read x -> 0",
        "x illegal, y illegal, sequential illegal")]
    [InlineData("A 0..1 write x 1 ; B 2..3 read y -> 1 ; A 2..3 write y 1", "x legal, y legal, sequential legal")]
    [InlineData("A 0..1 add n 2 ; B 2..3 read n -> 3", "n illegal, sequential illegal")]
    [InlineData("A 0..1 append l 1 ; B 2..3 read l -> nothing", "l illegal, sequential illegal")]
    [InlineData("A 0..1 enqueue q 1 ; B 2..3 dequeue q -> empty", "q illegal, sequential legal")]
    public void Each_object_and_the_whole_have_a_verdict(string text, string verdicts)
    {
        var report = Check(text);

        var objects = report.Objects.Select(verdict => $"{verdict.Key} {Word(verdict.Result.Outcome)}");
        Assert.Equal(verdicts, $"{string.Join(", ", objects)}, sequential {Word(report.Sequential.Outcome)}");
        Assert.Equal(
            report.Objects.All(verdict => verdict.Result.Outcome == Outcome.Legal) ? Outcome.Legal : Outcome.Illegal,
            report.Linearizable.Outcome);
    }

    [Fact]
    public void A_core_names_operations_of_the_whole_history()
    {
        var report = Check(
            "A 0..1 write y 1 ; A 2..9 write x 1 ; B 3..4 read x -> 1 ; B 3..4 read y -> 1 ; C 5..6 read x -> 0");

        var core = report.Objects.Single(verdict => verdict.Key == "x").Result.Core!;
        Assert.Equal([2, 4], core.Operations);
        Assert.Equal([1], core.Context);
        var marks = MarkAll(report);
        Assert.Equal(["", "+", "!", "", "!"], Enumerable.Range(0, 5).Select(value => marks.Find(value)?.Sign ?? ""));
    }

    [Fact]
    public void A_legal_history_is_marked_with_an_order()
    {
        var marks = MarkAll(Check("A 0..9 write x 1 ; B 1..2 read x -> 0 ; B 3..4 read x -> 1"));

        Assert.Equal(["2", "1", "3"], Enumerable.Range(0, 3).Select(value => marks.Find(value)?.Sign));
    }

    [Fact]
    public void The_first_value_of_a_register_can_be_given() =>
        Assert.Equal(
            Outcome.Legal,
            HistoryAnalyzer.Analyze("A 0..1 read x -> nil", "nil", CancellationToken.None).Linearizable.Outcome);

    [Theory]
    [InlineData("", "Line 1, column 1: expected an operation, found nothing.")]
    [InlineData("A 0..1 write x 1 ; B 0..1 add n 1",
        "Line 1: All objects in a history must have the same type, but “write x 1” is for a register and "
        + "“add n 1” is for a counter.")]
    [InlineData("A 0..1 enqueue q 1\nB 0..1 read q -> 1\nC 2..3 read q -> 1",
        "Line 2: A queue doesn't support read. Use dequeue.")]
    [InlineData("A 0..1 add n one", "Line 1: A counter can only add whole numbers, but the history has “add n one”.")]
    public void What_cannot_be_checked_is_said(string text, string problem) =>
        Assert.Equal(problem, Assert.Throws<FormatException>(() => Check(text)).Message);

    [Fact]
    public void More_than_10000_operations_are_too_many()
    {
        static string Reads(int count) =>
            string.Join('\n', Enumerable.Range(0, count).Select(value => $"A {value}..{value} read x -> 0"));

        Assert.Equal(10_000, Check(Reads(10_000)).History.Length);
        Assert.Equal(
            "The history has 10,001 operations. We check up to 10,000.",
            Assert.Throws<FormatException>(() => Check(Reads(10_001))).Message);
    }

    [Fact]
    public void One_stale_read_among_thousands_of_operations_is_found_and_shown()
    {
        var report = Check(string.Join('\n', Enumerable.Range(1, 2_000).Select(value =>
            $"A {value}0..{value}1 set x {value} ; B {value}2..{value}3 get x -> {(value == 1_500 ? 7 : value)}")));

        var core = Assert.Single(report.Cores);
        Assert.StartsWith("B read 7 after ", report.File.Explain(core), StringComparison.Ordinal);
        var part = new HistoryExcerpt(report, from: null);
        Assert.InRange(part.Operations.Length, 30, 33);
        Assert.Empty(core.Operations.Except(part.Indexes));
        Assert.Contains(2_999, part.Indexes);
        Assert.False(HistoryNarrator.Narrate(report, part).Situation.IsKept);
    }

    [Fact]
    public void A_long_history_without_a_core_opens_where_the_order_gets_stuck()
    {
        var report = Check(string.Join('\n', Enumerable.Range(1, 400).Select(value =>
            $"A {value}0..{value}1 add n 1 ; B {value}2..{value}3 read n -> {(value == 300 ? 7 : value)}")));

        Assert.EndsWith(
            "stuck at B: read n → 7 (3002 to 3003).",
            HistoryVerdictText.ExplainVerdict(report),
            StringComparison.Ordinal);
        Assert.Contains(599, new HistoryExcerpt(report, from: null).Indexes);
    }

    [Fact]
    public void A_check_whose_time_is_up_is_unknown()
    {
        var many = string.Join('\n', Enumerable.Range(1, 60).Select(value => $"c{value} 0..99 write x {value}"));

        var report = HistoryAnalyzer.Analyze(
            $"{many}\nr 100..101 read x -> 99", "0", new CancellationToken(canceled: true));

        Assert.Equal(Outcome.Unknown, report.Linearizable.Outcome);
        Assert.Equal(
            "The search ran out of time without a verdict.",
            HistoryVerdictText.DescribeInconclusive(report.Linearizable));
    }

    private static HistoryReport Check(string text) => HistoryAnalyzer.Analyze(text, "0", CancellationToken.None);

    private static string Word(Outcome outcome) => outcome.ToString().ToLowerInvariant();

    private static HistoryMarks MarkAll(HistoryReport report) =>
        HistoryMarks.Of(report, [.. Enumerable.Range(0, report.History.Length)]);
}
