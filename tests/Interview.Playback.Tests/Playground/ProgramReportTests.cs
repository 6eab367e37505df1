using Interview.Playback.Narrators;
using Interview.Playback.Playground.Programs;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Playback.Tests.Playground;

public sealed class ProgramReportTests
{
    [Fact]
    public void Two_clients_that_read_then_write_lose_an_update_in_four_of_six_schedules()
    {
        var report = ProgramReport.Analyze(ProgramExamples.All[0].Text, Counting.Schedules, "", CancellationToken.None);

        Assert.Equal("In the end likes = 2", report.Promise);
        Assert.Equal(new RunTotals(6, 4), report.Counts);
        Assert.Equal("In the end, likes is 1, but it should be 2.", report.Widget!.Frame.Sentence[0].Text);
        Assert.False(report.CountsDiffer);
    }

    [Theory]
    [InlineData("mutex", 0)]
    [InlineData("last-item", 4)]
    [InlineData("wallet", 18)]
    [InlineData("redis-lock", 6)]
    [InlineData("cache", 1)]
    public void An_example_shows_what_its_title_says(string name, int wrong)
    {
        var report = ProgramReport.Analyze(Example(name), Counting.Schedules, "", CancellationToken.None);

        Assert.Equal(wrong, report.Counts!.Wrong);
        Assert.Equal(wrong > 0, report.Widget!.Frame.Outcome == DesignOutcome.Breaks);
    }

    // Rules of the catalogue: four executions of two transactions with opposite lock orders, two of them deadlocks.
    [Fact]
    public void Without_a_promise_every_thread_has_to_end()
    {
        var report = ProgramReport.Analyze(Example("deadlock"), Counting.Executions, "", CancellationToken.None);

        Assert.Equal("Every thread ends", report.Promise);
        Assert.Equal(new RunTotals(4, 2), report.Counts);
        Assert.Equal("Deadlock: A and B wait forever.", report.Widget!.Frame.Sentence[0].Text);
        Assert.True(report.CountsDiffer);
    }

    [Fact]
    public void The_count_and_the_widget_agree_that_a_database_ends_a_deadlock()
    {
        const string Program = """
            shared x = 0
            shared y = 0
            promise x = y and x > 0
            example BBAA
            thread A
              begin snapshot; write x = 1
              write y = 1; commit
            thread B
              begin snapshot; write y = 2
              write x = 2; commit
            """;

        var report = ProgramReport.Analyze(Program, Counting.Schedules, "", CancellationToken.None);

        Assert.Equal(new RunTotals(6, 0), report.Counts);
        Assert.Equal("All 6 orders are safe, but 4 need a retry.", report.Widget!.Frame.Sentence[0].Text);
        Assert.Equal("This one doesn't.", report.Widget.Frame.Formula[0].Text);
    }

    [Fact]
    public void A_deadlock_is_not_blamed_on_the_promise()
    {
        var program = Example("deadlock")
            .Replace("promise no deadlocks", "shared x = 0\npromise x >= 0", StringComparison.Ordinal);

        var report = ProgramReport.Analyze(program, Counting.Schedules, "", CancellationToken.None);

        Assert.Equal("In the end x >= 0, and every thread ends", report.Promise);
    }

    [Fact]
    public void A_count_that_nobody_waits_for_ends_without_a_verdict() => Assert.Null(
        ProgramReport.Analyze(Example("mutex"), Counting.Schedules, "", new CancellationToken(canceled: true)).Counts);

    private static string Example(string name) => ProgramExamples.All.Single(example => example.Name == name).Text;
}
