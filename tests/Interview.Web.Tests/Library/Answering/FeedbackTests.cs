using Bunit;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Interview.Web.Tests.Shared;

namespace Interview.Web.Tests.Library.Answering;

public sealed class FeedbackTests : ReadPage
{
    [Theory]
    [InlineData(Samples.SingleChoice, "0", "Correct", "right")]
    [InlineData(Samples.SingleChoice, "1", "Missed", "wrong")]
    [InlineData(Samples.MultipleChoice, "0", "Missed: 50% right", "warning")]
    [InlineData(Samples.Numeric, "9.778 s", "Correct", "right")]
    [InlineData(Samples.TrueFalse, "true", "Missed", "wrong")]
    public void The_verdict_is_said_in_words(
        string sample, string response, string verdict, string kind)
    {
        var feedback = Show(Samples.Read(sample), response);

        Assert.Equal(verdict, feedback.Find(".verdict").TextContent);
        Assert.Equal(kind, feedback.Find(".callout").GetAttribute("data-kind"));
    }

    [Fact]
    public void A_wrong_pick_is_answered_with_its_misconception_and_no_other()
    {
        var feedback = Show(Samples.Read(Samples.SingleChoice), "1");

        var misconception = Assert.Single(feedback.FindAll(".misconception"));
        Assert.Equal("Misconception sets can miss", misconception.TextContent);
        Assert.Contains("they cannot", feedback.Find(".remark").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Several_wrong_picks_are_answered_each_with_what_it_is_about()
    {
        var feedback = Show(Samples.Read(Samples.MultipleChoice), "1,3");

        Assert.Equal(
            ["W = 1, R = 1", "W = 1, R = 2"], feedback.FindAll(".remark-about").Select(about => about.TextContent));
    }

    [Fact]
    public void A_right_answer_has_no_misconception_and_still_its_reason()
    {
        var feedback = Show(Samples.Read(Samples.SingleChoice), "0");

        Assert.Empty(feedback.FindAll(".misconception"));
        Assert.Contains("share one", feedback.Find(".explanation").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_wrong_number_is_answered_with_the_right_one()
    {
        var feedback = Show(Samples.Read(Samples.Numeric), "12 s");

        Assert.Contains("Correct answer: 9.778 s", feedback.Find(".callout").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Who_had_the_answer_shown_reads_it() => Assert.Contains(
        "Correct answer: 9.778 s",
        Show(Samples.Read(Samples.Numeric)).Find(".callout").TextContent,
        StringComparison.Ordinal);

    [Fact]
    public void The_source_is_named_with_a_link_that_tells_it_nothing()
    {
        var source = Show(Samples.Read(Samples.MultipleChoice), "0").Find("cite");

        Assert.Equal(
            "D. K. Gifford, Weighted Voting for Replicated Data, SOSP 1979, section 2.",
            string.Join(' ', source.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                .Replace(" ,", ",", StringComparison.Ordinal));
        Assert.Equal("noopener noreferrer", source.QuerySelector("a")!.GetAttribute("rel"));
    }

    [Fact]
    public void Without_an_answer_it_says_so()
    {
        var feedback = Show(Samples.Read(Samples.SingleChoice));

        Assert.Equal("Missed: answer shown", feedback.Find(".verdict").TextContent);
    }

    [Fact]
    public void Certainty_has_three_levels_and_tells_which_one_is_picked()
    {
        Certainty? said = null;
        var input = Render<ConfidenceInput>(it => it
            .Add(shown => shown.Value, Certainty.Low)
            .Add(shown => shown.ValueChanged, level => said = level));

        var labels = input.FindAll("label").Select(label => label.TextContent.Trim());
        Assert.Equal(["1 · not sure", "2 · fairly sure", "3 · very sure"], labels);
        Assert.Equal([true, false, false], input.FindAll("input").Select(level => level.HasAttribute("checked")));

        input.FindAll("input")[2].Change(true);

        Assert.Equal(Certainty.High, said);
    }

    private IRenderedComponent<AnswerFeedback> Show(Question question, params string[] tries)
    {
        var item = tries.Aggregate(
            QuestionCardState.CreateItem(question), (before, response) => before.WithTry(response, default));
        return Render<AnswerFeedback>(it => it.Add(shown => shown.Item, item with { IsSettled = true }));
    }
}
