using Bunit;
using Interview.Questions;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.UnitTests.Library.Answering;

public sealed class DrillInputTests : BunitContext
{
    private string _value = "";
    private int? _toggled;

    public DrillInputTests()
    {
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        JSInterop.Mode = JSRuntimeMode.Loose;
    }

    [Fact]
    public void A_number_is_typed_and_listed_answers_are_chosen()
    {
        var typed = Show(DrillSamples.Predict);
        typed.Find("input").Change("6");
        Assert.Equal("6", _value);

        var chosen = Show("kind: predict\nscenario: quorum?n=3&w=2&r=2&down=2\nask: works", isExam: true);
        chosen.FindAll("input")[3].Change("on");
        Assert.Equal("neither", _value);
        Assert.Equal("neither", chosen.FindAll(".choice-text")[3].TextContent.Trim());
    }

    [Fact]
    public void Fixes_are_boxes_named_by_their_labels()
    {
        var input = Show(DrillSamples.Fix, isExam: true);

        Assert.Equal(
            ["Renew the lease", "Check the token", "Announce it"],
            input.FindAll(".choice-text").Select(text => text.TextContent.Trim()));
        input.FindAll("input[type=checkbox]")[2].Change("on");
        Assert.Equal(2, _toggled);
    }

    [Fact]
    public void A_history_is_a_timeline_that_says_the_same_in_words()
    {
        var input = Show(DrillSamples.History, DrillSamples.Block, isExam: true);

        Assert.Equal(
            "A: write x 1 (0 to 100). B: read x → 1 (10 to 30). C: read x → 0 (40 to 60).",
            input.Find("svg[role=img]").GetAttribute("aria-label"));
        Assert.Equal(["A", "B", "C"], input.FindAll(".client").Select(client => client.TextContent));
        Assert.Equal(3, input.FindAll("path.bar").Count);
        input.FindAll("input[type=radio]")[1].Change("on");
        Assert.Equal("sequential", _value);
    }

    [Fact]
    public void Transactions_are_a_table()
    {
        var input = Show("kind: history\nasks: anomaly", "```history\nax1 ry / !ay1 rx1\n```");

        Assert.Equal(["T1", "T2"], input.FindAll("tbody th").Select(name => name.TextContent));
        Assert.Equal("append 1 to x; read y → []", input.FindAll("tbody td")[0].TextContent);
        Assert.Equal("rolled back", input.FindAll("tbody td")[3].TextContent);
    }

    [Fact]
    public void A_run_is_put_together_step_by_step_and_taken_back()
    {
        var input = Show(DrillSamples.Schedule);
        Assert.Equal("Nothing has happened yet.", input.Find(".status").TextContent);
        Assert.Equal(2, input.FindAll(".step-choices button").Count);

        foreach (var choice in new[] { 0, 1, 0, 0 })
        {
            input.FindAll(".step-choices button")[choice].Click();
        }

        Assert.Equal(DrillSamples.LostUpdate(0, 1, 0, 0), _value);
        Assert.EndsWith("The invariant is broken.", input.Find(".status").TextContent, StringComparison.Ordinal);
        Assert.Empty(input.FindAll(".step-choices button"));
        Assert.Equal(
            ["Reads 0", "Reads 0", "Writes 0 + 1", "Writes 0 + 1"],
            input.FindAll(".race-reply").Select(reply => reply.TextContent));

        Press(input, "Previous step");
        Assert.Equal(DrillSamples.LostUpdate(0, 1, 0), _value);
        Press(input, "Start over");
        Assert.Equal("", _value);
    }

    [Fact]
    public void What_was_put_together_before_is_there_again()
    {
        var input = Show(DrillSamples.Schedule, value: DrillSamples.LostUpdate(1, 0));

        Assert.StartsWith("Step 2: ", input.Find(".status").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_claim_is_believed_or_refuted()
    {
        var input = Show(DrillSamples.Claim);
        Assert.Empty(input.FindAll(".step-choices"));

        input.FindAll("input[type=radio]")[0].Change("on");
        Assert.Equal("holds", _value);

        input.FindAll("input[type=radio]")[1].Change("on");
        Assert.Equal("", _value);
        input.FindAll(".step-choices button")[1].Click();
        Assert.Equal(DrillSamples.LostUpdate(1), _value);
    }

    [Fact]
    public void Settings_that_may_be_set_are_the_answer_and_nobody_says_yet_whether_they_do_it()
    {
        var input = Show(DrillSamples.Settable);

        Assert.Single(input.FindAll(".setting"));
        Assert.False(input.Find("#set-pause").HasAttribute("value")); // a number there would look like an answer
        input.Find("#set-pause").Change(15);

        Assert.Equal(DrillSamples.Lease(15), _value);
        Assert.Equal("Your settings are ready to check.", input.Find(".status").TextContent);
    }

    [Fact]
    public void A_budget_says_what_is_used_of_it()
    {
        var input = Show(DrillSamples.Budget);

        Assert.Equal("Injected so far: no fault. Limit: 1 crash.", input.Find(".used").TextContent);
        while (input.FindAll(".step-choices .fault").Count == 0)
        {
            input.Find(".step-choices button").Click();
        }

        input.FindAll(".step-choices button").First(button => button.QuerySelector(".fault") is not null).Click();
        Assert.Equal("Injected so far: 1 crash. Limit: 1 crash.", input.Find(".used").TextContent);
    }

    [Fact]
    public void After_the_answer_the_words_are_marked_and_a_run_is_told()
    {
        var history = Read(DrillSamples.History, DrillSamples.Block);
        var marked = this.Show(history, [], "neither", isRevealed: true, isLocked: true);
        Assert.Equal(
            ["other", "right", "wrong"],
            marked.FindAll(".choice").Select(element => element.GetAttribute("data-state")));

        var run = this.Show(
            Read(DrillSamples.Schedule), [], DrillSamples.LostUpdate(0, 1, 0, 0), isRevealed: true, isLocked: true);
        Assert.Equal(4, run.FindAll(".run-steps li").Count);
    }

    private static Question Read(string keys, string prompt = "What is asked?") =>
        Samples.Read(DrillSamples.File(keys, prompt));

    private IRenderedComponent<AnswerInput> Show(
        string keys, string prompt = "What is asked?", string value = "", bool isExam = false) =>
        Render<AnswerInput>(input => input
            .Add(it => it.State, Answers.CreateState(Read(keys, prompt)) with { IsExam = isExam })
            .Add(it => it.Value, value)
            .Add(it => it.ValueChanged, now => _value = now)
            .Add(it => it.Toggled, index => _toggled = index));

    private static void Press(IRenderedComponent<AnswerInput> input, string button) =>
        input.FindAll(".actions button").Single(element => element.TextContent.Trim() == button).Click();
}
