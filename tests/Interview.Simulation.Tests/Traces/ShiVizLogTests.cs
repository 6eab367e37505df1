using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Traces;

public sealed class ShiVizLogTests
{
    private const string Plain = "A {\"A\":1}\nasks\nB {\"A\":1, \"B\":1}\nhears\n";
    private const string Groups = "(?<host>A)(?<clock>B)(?<event>C)";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Plain, null)]
    [InlineData("\uFEFF\r\nasks\r\n\r\nA {\"A\":1}  \r\n\r\nhears\r\n\r\nB {\"A\":1, \"B\":1}\r\n", null)]
    [InlineData("[INFO] [app/A] {\"A\" : 1} asks\nnoise\n[INFO] [app/B] {\"A\" : 1, \"B\" : 1} hears", null)]
    [InlineData("asks vc={\"A\":1,\"B\":0}\nhears vc={\"A\":1,\"B\":1}", null)]
    [InlineData("{\"A\":1} asks\n{\"B\":1,\"A\":1} hears", null)]
    [InlineData("""
        State 1: <Init line 1>
        /\ Host = "--"
        /\ Clock = "{\"A\":0,\"B\":0}"

        State 2: <asks line 5>
        /\ Host = A
        /\ Clock = "{\"A\":1,\"B\":0}"

        State 3: <hears line 9>
        /\ Host = B
        /\ Clock = "{\"A\":1,\"B\":1}"
        """, null)]
    [InlineData("17 asks\nA {\"A\":1}\n18 hears\nB {\"A\":1,\"B\":1}",
        @"(?<time>(\d*)) (?<event>.*)\n(?<host>\w*) (?<clock>{.*})")]
    [InlineData("(?<event>\\w+)@(?<host>\\w+) (?<clock>.*)\n\nasks@A {\"A\":1}\nhears@B {\"A\":1,\"B\":1}", null)]
    public void Each_layout_gives_the_same_run(string log, string? expression) => Assert.Equal(
        Plain, ShiVizText.Of(Assert.Single(ShiVizLog.Read(log, expression, cancel: Cancel)).ToTrace()));

    [Fact]
    public void The_clocks_tell_whose_event_it_is_whatever_the_line_names()
    {
        var log = ShiVizLog.Read("got it from A {\"A\":1,\"B\":1}\nsent to B {\"A\":1}", cancel: Cancel)[0];

        Assert.Equal("A {\"A\":1}\nsent to B\nB {\"B\":1, \"A\":1}\ngot it from A\n", ShiVizText.Of(log.ToTrace()));
    }

    [Theory]
    [InlineData($"=== one ===\n{Plain}=== two ===\n{Plain}lost", null)]
    [InlineData($"# one\n{Plain}# two\n{Plain}lost", "^# (?<trace>.*)")]
    public void Runs_have_names_and_say_which_lines_they_skip(string log, string? delimiter) => Assert.Equal(
        ["one 2 2 ", "two 2 2 11"],
        ShiVizLog.Read(log, delimiter: delimiter, cancel: Cancel).Select(run =>
            $"{run.Name} {run.EventCount} {run.ProcessCount} {string.Join(',', run.SkippedLines)}"));

    [Fact]
    public void An_expression_finds_each_event_of_a_long_log_once()
    {
        var log = string.Concat(Enumerable.Range(1, 9_000).Select(value => $"A {{\"A\":{value}}}\nstep {value}\n"));

        var run = ShiVizLog.Read(log, @"^(?<host>\S*) (?<clock>{.*})\n(?<event>.*)$", cancel: Cancel)[0];

        Assert.Equal(log, ShiVizText.Of(run.ToTrace()));
    }

    [Theory]
    [InlineData("(?<host>", "The expression has an error at character 8")]
    [InlineData("(?<host>.*)(?<event>.*)", "The expression needs a group named clock")]
    [InlineData(Groups, "The expression matches nothing in this log.")]
    [InlineData($"((){{100}}){{100}}{Groups}", "The expression repeats its groups more than 1,000 times.")]
    [InlineData($"(?x)() {{2000000000}}{Groups}", "The expression has a comment")]
    [InlineData(@"(?<host>\w) (?<clock>.)(?<event>.*)",
        "Line 1: expected a vector clock such as {\"A\":1}, found “{”.")]
    [InlineData(@"(?<host> )(?<clock>{.*})(?<event>)", "Line 1: the clock has no entry for its host")]
    public void A_wrong_expression_is_refused_with_the_reason(string expression, string message) => Assert.StartsWith(
        message,
        Assert.Throws<FormatException>(() => ShiVizLog.Read(Plain, expression, cancel: Cancel)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void An_expression_that_would_run_for_years_is_stopped() => Assert.StartsWith(
        "The expression takes too long",
        Assert.Throws<FormatException>(() => ShiVizLog.Read(
            new string('a', 80) + "!B", "(?<host>(a|aa)+)(?<clock>B)(?<event>.*)", cancel: Cancel)).Message,
        StringComparison.Ordinal);
}
