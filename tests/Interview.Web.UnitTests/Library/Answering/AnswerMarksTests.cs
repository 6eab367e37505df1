using Bunit;
using Interview.Questions;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Interview.Web.UnitTests.Shared;

namespace Interview.Web.UnitTests.Library.Answering;

public sealed class AnswerMarksTests : ReadPage
{
    private static readonly Question Single = Samples.Read(Samples.SingleChoice);
    private static readonly Question Several = Samples.Read(Samples.MultipleChoice);
    private static readonly Question Claim = Samples.Read(Samples.TrueFalse);

    [Theory]
    [InlineData("")]
    [InlineData("0")]
    [InlineData("1")]
    public void Before_it_is_revealed_no_option_is_marked(string picked)
    {
        var input = this.Show(Single, [0, 1, 2], value: picked);

        Assert.All(input.FindAll(".choice"), option => Assert.Equal("none", option.GetAttribute("data-state")));
        Assert.Empty(input.FindAll(".option-tag, [data-tab]"));
    }

    [Fact]
    public void Revealed_a_wrong_pick_and_the_right_option_are_marked_in_words()
    {
        var input = this.Show(Single, [1, 0, 2], value: "0", isRevealed: true);

        Assert.Equal(["wrong", "right", "other"], States(input));
        Assert.Equal(["Your answer", "Correct answer"], Tags(input));
    }

    [Fact]
    public void Revealed_several_picks_are_marked_each_by_itself()
    {
        var several = this.Show(Several, [0, 1, 2, 3], value: "0,1", isRevealed: true);
        Assert.Equal(["right", "wrong", "right", "other"], States(several));
        Assert.Equal(["Correct answer", "Your answer", "Correct, but you left it out"], Tags(several));
        Assert.Equal(["wrong", "right"], States(this.Show(Claim, [], value: "true", isRevealed: true)));
        Assert.Equal(["other", "right"], States(this.Show(Claim, [], value: "false", isRevealed: true)));
    }

    [Fact]
    public void Revealed_options_are_tabs_that_send_nothing_to_the_server()
    {
        var several = this.Show(Several, [3, 2, 1, 0], value: "2,3", isRevealed: true, isLocked: true);

        Assert.False(several.Find("fieldset").HasAttribute("disabled"));
        Assert.Equal(4, several.FindAll("[data-tab] > [type=radio]").Count);
        Assert.Equal("wrong", Assert.Single(several.FindAll("[checked]")).ParentElement!.GetAttribute("data-state"));
        Assert.Throws<MissingEventHandlerException>(() => several.Find("input").Change(true));
    }

    [Fact]
    public void Locked_it_takes_nothing()
    {
        Assert.True(this.Show(Single, [0, 1, 2], isLocked: true).Find("fieldset").HasAttribute("disabled"));
        Assert.False(this.Show(Single, [0, 1, 2]).Find("fieldset").HasAttribute("disabled"));
    }

    private static IEnumerable<string> Tags(IRenderedComponent<AnswerInput> input) =>
        input.FindAll(".option-tag").Select(tag => tag.TextContent);

    private static IEnumerable<string?> States(IRenderedComponent<AnswerInput> input) =>
        input.FindAll(".choice").Select(option => option.GetAttribute("data-state"));
}
