using AngleSharp.Html.Parser;
using Interview.Judge;
using Interview.Web.Library.Code.Parts;

namespace Interview.Web.UnitTests.Library.Code;

public sealed class RunScriptTests
{
    private const string Check = "def check():\n    assert SECRET\n";

    [Theory]
    [InlineData("..!.!...!", "0 0 - - - 5 5 5 -")]
    [InlineData("!..", "- - -")]
    [InlineData(".", "-")]
    public void Steps_that_do_not_matter_fold_when_they_are_two_or_more_but_never_the_last(string steps, string folds)
    {
        var script = CodeRunModel.Build(Broken([.. steps.Select(step => Step(1, matters: step == '!'))]), "", Check);

        Assert.Equal(folds, string.Join(' ', script.Steps.Select(step => step.Fold is { } fold ? $"{fold}" : "-")));
    }

    [Fact]
    public void Threads_get_columns_as_they_come_to_matter_and_badges_that_differ()
    {
        var script = CodeRunModel.Build(Broken(Step(0), Step(1, matters: false), Step(3), Step(2), Step(0)), "", Check);

        Assert.Equal(
            [("Ch", 0), ("C1", 0), ("R2", 2), ("R3", 1)],
            script.Threads.Select(thread => (thread.Badge, thread.Column)));
    }

    [Fact]
    public void A_hidden_check_leaves_neither_its_text_nor_its_line_numbers_in_the_run()
    {
        var inCheck = Step(0) with
        {
            Place = new(Source.Check, 2),
            Standings = [new(ThreadStatus.Ready, new(Source.Check, 2), "")],
        };

        var (shown, hidden) =
            (CodeRunModel.Build(Broken(inCheck), "x", Check), CodeRunModel.Build(Broken(inCheck), "x", null));

        Assert.Equal("assert SECRET", shown.FindSourceLine(shown.Steps[0]));
        Assert.Null(hidden.FindSourceLine(hidden.Steps[0]));
        Assert.DoesNotContain("SECRET", hidden.ToJson(), StringComparison.Ordinal);
        Assert.DoesNotContain("\"line\":2", hidden.ToJson(), StringComparison.Ordinal);
    }

    [Fact]
    public void Of_a_very_long_run_the_last_steps_that_matter_are_shown_with_their_numbers()
    {
        var run = Broken([.. Enumerable.Range(1, 5_000).Select(number => Step(1, matters: number % 2 == 0))]);

        var script = CodeRunModel.Build(run, "", Check);

        Assert.Equal((5_000, 400), (script.Length, script.Steps.Length));
        Assert.Equal((4_202, 5_000), (script.Steps[0].Number, script.Steps[^1].Number));
    }

    [Theory]
    [InlineData(Verdict.Broken, 100, true)]
    [InlineData(Verdict.Broken, 101, false)]
    [InlineData(Verdict.Stuck, 20, false)]
    public void A_short_broken_promise_is_the_headline(Verdict verdict, int letters, bool isHeadline)
    {
        var message = new string('x', letters);

        var (headline, below) = CodeVerdictText.Split(new(verdict, message));

        Assert.Equal((isHeadline, !isHeadline), (headline == message, below == message));
    }

    [Theory]
    [InlineData("x = '''<b>\n</b> # & \"\n''' # <img src=x>\n\n\tdef  é(): 1e3", 5)]
    [InlineData("\"\"\"never closed\n<script>\n'", 3)]
    [InlineData("", 1)]
    public void A_listing_has_the_code_as_text_line_by_line(string code, int lines)
    {
        var listing =
            new HtmlParser().ParseDocument($"<pre>{PythonHighlighter.ToHtml(code, highlightedLine: 1)}</pre>").Body!;

        Assert.Equal(code, listing.TextContent);
        Assert.Equal(lines, listing.QuerySelectorAll("pre > [data-line]").Length);
        Assert.Empty(listing.QuerySelectorAll("pre :not(span, i)"));
    }

    [Fact]
    public void The_details_of_a_call_are_folded_under_its_summary()
    {
        var summary = Step(0) with { Details = [Step(0), Step(0)] };
        var judgment = Broken(summary, Step(0, matters: false), Step(0, matters: false), Step(0));

        var steps = CodeRunModel.Build(judgment, "", null).Steps;

        Assert.Equal([null, 0, 0, 3, 3, null], steps.Select(step => step.Fold));
        Assert.Equal([1, 1, 1, 2, 3, 4], steps.Select(step => step.Number));
    }

    private static RunStep Step(int thread, bool matters = true) =>
        new(thread, new(Source.Code, 1), "Does", "It does.") { Matters = matters };

    private static Judgment Broken(params RunStep[] run) =>
        new(Verdict.Broken, "It broke.") { Threads = ["check", "Consumer 1", "Reader", "Relay"], Run = [.. run] };
}
