using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Simulation.Tests.Histories;

public sealed class IllegalCoreTests
{
    [Fact]
    public void Two_reads_contradict_each_other_whenever_the_write_happened() => AssertCore(
        "A 0..100 write x 200; B 10..30 read x -> 200; C 40..90 read x -> 0",
        ["B 10..30 read x -> 200", "C 40..90 read x -> 0"],
        ["A 0..100 write x 200"]);

    [Fact]
    public void A_stale_read_contradicts_the_write_before_it() => AssertCore(
        "A 0..9 write x 1; B 10..20 read x -> 0; C 21..22 write x 2; C 23..24 read x -> 2",
        ["A 0..9 write x 1", "B 10..20 read x -> 0"],
        []);

    [Fact]
    public void A_value_that_nobody_wrote_is_a_contradiction_alone() => AssertCore(
        "A 0..9 write x 1; B 10..20 read x -> 7; C 21..22 read x -> 1",
        ["B 10..20 read x -> 7"],
        []);

    [Fact]
    public void A_value_read_before_its_write_was_called_needs_both() => AssertCore(
        "A 0..9 write x 1; B 10..20 read x -> 5; C 30.. write x 5",
        ["B 10..20 read x -> 5", "C 30.. write x 5"],
        []);

    [Fact]
    public void The_core_of_one_key_says_nothing_of_the_others()
    {
        var history = HistoryText.Read(string.Join(
            '\n',
            Enumerable.Range(0, 60).Select(i => $"A {10 * i}..{(10 * i) + 5} write {"xyz"[i % 3]} {i}")
                .Append("B 200..203 read y -> 1")));

        var core = Checker.LinearizableByKey(new RegisterModel(), history).Core!;

        var lines = core.Operations.Select(operation => HistoryText.Line(history[operation])).ToArray();
        Assert.Equal(3, lines.Length);
        Assert.Equal("A 10..15 write y 1", lines[0]);
        Assert.Contains("write y", lines[1]);
        Assert.Equal("B 200..203 read y -> 1", lines[2]);
        Assert.Empty(core.Context);
        Assert.True(core.IsMinimal);
    }

    private static void AssertCore(string text, string[] operations, string[] context)
    {
        var history = HistoryText.Read(text);

        var core = Checker.Linearizable(new RegisterModel(), history).Core!;

        Assert.Equal(operations, core.Operations.Select(operation => HistoryText.Line(history[operation])));
        Assert.Equal(context, core.Context.Select(value => HistoryText.Line(history[value])));
        Assert.True(core.IsMinimal);
    }
}
