using Bunit;
using Interview.Questions;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Answering.Parts;

namespace Interview.Web.UnitTests.Library.Answering;

/// <summary>Tests the inputs of multipart answers.</summary>
public sealed class PartInputTests : BunitContext
{
    private static readonly Question Order = Read(PartSamples.Order, PartSamples.Steps);
    private static readonly Question Match = Read(PartSamples.Match, PartSamples.Table);
    private static readonly Question Cloze = Read(PartSamples.Cloze, PartSamples.Gaps);
    private static readonly Question Words = Read(
        "kind: cloze\nwords: [term, 3, read write lease, b, A]", PartSamples.Gaps);

    [Fact]
    public void Steps_never_start_in_a_correct_order() => Assert.All(Enumerable.Range(0, 100), seed =>
    {
        var untouched = OptionPositions.ToSubmission(Order, OptionOrder.For(Order, (ulong)seed), "1,2,3,4");
        Assert.NotEqual(1, Order.GradeAnswer(untouched).Score);
    });

    [Fact]
    public void Steps_look_alike_but_for_their_words()
    {
        var input = this.Show(Order, [2, 0, 3, 1]);

        Assert.StartsWith("The follower asks", input.Find(".part-text").TextContent, StringComparison.Ordinal);
        Assert.Equal(["0", "1", "2", "3"], input.FindAll(".part").Select(step => step.GetAttribute("data-place")));
    }

    [Fact]
    public void Partners_are_named_by_their_place_on_the_screen()
    {
        var list = this.Show(Match, [2, 0, 1]).Find("select");

        Assert.Equal(
            ["=Guarantee …", "0=A global lock", "1=A write on the leader", "2=Any replica"],
            list.QuerySelectorAll("option").Select(option => $"{option.GetAttribute("value")}={option.TextContent}"));
    }

    [Fact]
    public void A_gap_stands_in_its_sentence_and_has_a_name()
    {
        var input = this.Show(Cloze, []);

        Assert.Equal(
            ["Gap 1 of 3", "Gap 2 of 3", "Gap 3 of 3"],
            input.FindAll("p input").Select(gap => gap.GetAttribute("aria-label")));
        Assert.Equal("Raft is a protocol.", input.Find("p").TextContent);
        Assert.Equal("a protocol", input.Find("p em").TextContent);
    }

    [Fact]
    public void Words_to_choose_from_are_in_alphabetical_order() =>
        Assert.Equal(
            ["…", "3", "A", "b", "read write lease", "term"],
            this.Show(Words, []).Find("select").QuerySelectorAll("option").Select(option => option.TextContent));

    [Fact]
    public void Each_input_says_only_what_it_holds_itself()
    {
        AnswerPart? filled = null;
        var input = Render<AnswerInput>(answer => answer
            .Add(it => it.State, Answers.CreateState(Match, 2, 0, 1))
            .Add(it => it.Filled, part => filled = part));

        input.FindAll("select")[1].Change("2");

        Assert.Equal(new AnswerPart(1, 3, "2"), filled);
        Assert.Equal("0,2,", AnswerParts.WithPart(Match, "0", filled!));
        Assert.Equal("", AnswerParts.WithPart(Match, ",2,", filled! with { Text = "" }));
    }

    [Theory]
    [InlineData("4,1,3,2")]
    [InlineData("1,2,3,4")]
    public void An_order_comes_back_as_it_was_given(string shown) => ComesBack(Order, [2, 0, 3, 1], shown);

    [Theory]
    [InlineData("2,0,1")]
    [InlineData("1,,1")]
    public void A_match_comes_back_as_it_was_given(string shown) => ComesBack(Match, [2, 0, 1], shown);

    [Fact]
    public void Places_on_the_screen_are_submitted_as_places_of_the_steps() =>
        // The screen shows the steps 3, 1, 4, 2; they get the places 1 to 4.
        Assert.Equal("2,4,1,3", OptionPositions.ToSubmission(Order, [2, 0, 3, 1], "1,2,3,4"));

    private static void ComesBack(Question question, int[] order, string shown)
    {
        var response = question.Read(OptionPositions.ToSubmission(question, [.. order], shown)).Response!;

        Assert.Equal(shown, OptionPositions.FromResponse(question, [.. order], response));
    }

    private static Question Read(string keys, string body) => Samples.Read(PartSamples.File(keys, body));
}
