using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;

namespace Interview.Questions.Tests.Kinds;

/// <summary>Tests the question kinds with multipart answers, where each part is scored separately.</summary>
public sealed class PartKindTests
{
    private readonly OrderQuestion _order = (OrderQuestion)Read(PartSamples.Order, PartSamples.Steps);
    private readonly MatchQuestion _match = (MatchQuestion)Read(PartSamples.Match, PartSamples.Table);
    private readonly ClozeQuestion _cloze = (ClozeQuestion)Read(PartSamples.Cloze, PartSamples.Gaps);
    private readonly OpenQuestion _open = (OpenQuestion)Read(PartSamples.Open, PartSamples.Rubric);

    // The ordered pairs are 1-3, 2-3, 3-4, and by transitivity 1-4 and 2-4. Steps 1 and 2 may be swapped.
    [Theory]
    [InlineData("1,2,3,4", 1)]
    [InlineData("2,1,3,4", 1)]
    [InlineData("1,3,2,4", 0.6)]
    [InlineData("1,2,4,3", 0.6)]
    [InlineData("2,3,4,1", 0)]
    [InlineData("4,3,2,1", 0)]
    public void An_order_is_worth_the_pairs_that_it_respects(string places, double score) =>
        Assert.Equal(score, _order.GradeAnswer(places).Score, 10);

    [Fact]
    public void Without_pairs_only_the_order_of_the_list_is_right()
    {
        var strict = Read("kind: order", PartSamples.Steps);

        Assert.Equal(1, strict.GradeAnswer("1,2,3,4").Score);
        Assert.Equal(4.0 / 6, strict.GradeAnswer("2,1,3,4").Score, 10);
        Assert.StartsWith("<ol>", strict.RightAnswer.Html, StringComparison.Ordinal);
        Assert.StartsWith("<p>One of several", _order.RightAnswer.Html, StringComparison.Ordinal);
    }

    [Fact]
    public void Who_misplaces_a_step_hears_why_it_stands_where_it_does()
    {
        Assert.Empty(_order.GradeAnswer("2,1,3,4").Remarks);
        Assert.Equal([2], _order.Misplaced("2,3,1,4"));

        var remark = Assert.Single(_order.GradeAnswer("2,3,1,4").Remarks);
        Assert.Equal("The follower asks for votes.", remark.About.Plain);
        Assert.Equal("It asks <strong>after</strong> its timeout.", remark.Feedback.Html);
    }

    [Fact]
    public void The_steps_of_an_answer_are_listed_as_the_learner_put_them() =>
        Assert.Equal("The follower leads.", _order.Describe("2,3,4,1").Plain.Split('\n')[0]);

    [Theory]
    [InlineData(" 2, 1,3 ,4", "2,1,3,4", null)]
    [InlineData("1,1,3,4", null, "Several steps are in position 1. Give each its own.")]
    [InlineData("1,2,3", null, "Give every step a position from 1 to 4.")]
    [InlineData("1,,3,4", null, "Give every step a position from 1 to 4.")]
    [InlineData("0,1,2,3", null, "Give every step a position from 1 to 4.")]
    [InlineData("", null, "Give every step a position from 1 to 4.")]
    public void Every_step_needs_a_place_of_its_own(string submitted, string? response, string? problem) =>
        Assert.Equal(new ResponseReading(response, problem), _order.Read(submitted));

    // Partners in the order of the file: a write on the leader, any replica, a global lock.
    [Theory]
    [InlineData("0,1,1", 3)]
    [InlineData("0,1,", 2)]
    [InlineData("2,1,0", 1)]
    [InlineData("1,0,2", 0)]
    public void A_match_is_worth_the_rows_that_are_placed_right(string partners, int right) =>
        Assert.Equal(right / 3.0, _match.GradeAnswer(partners).Score, 10);

    [Fact]
    public void Who_places_a_row_wrongly_hears_why_it_belongs_elsewhere()
    {
        Assert.Equal(3, _match.OptionCount);
        Assert.Equal("Guarantee", _match.Asked);

        var remark = Assert.Single(_match.GradeAnswer("1,0,").Remarks);
        Assert.Equal("Sell a seat", remark.About.Plain);
        Assert.Equal("Two buyers must not both succeed.", remark.Feedback.Plain);
        Assert.Equal("Sell a seat: Any replica\nShow the plan: –\nShow the prices: –", _match.Describe("1,,").Plain);
        Assert.Contains("<code>leader</code>", _match.RightAnswer.Html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2,,1", "2,,1")]
    [InlineData(",,", null)]
    [InlineData("0,1", null)]
    [InlineData("0,1,3", null)]
    [InlineData("0,1,x", null)]
    [InlineData("", null)]
    public void A_row_may_be_left_open_but_not_all(string submitted, string? response) =>
        Assert.Equal(response, _match.Read(submitted).Response);

    [Theory]
    [InlineData("term|3|read-write lease", 3)]
    [InlineData(" TERM | three|readwrite  lease", 3)]
    [InlineData("terms|4|read write lease", 1)]
    [InlineData("||lease", 0)]
    public void Gaps_take_case_blanks_and_hyphens_as_they_come(string submitted, int right) =>
        Assert.Equal(right / 3.0, _cloze.GradeAnswer(_cloze.Read(submitted).Response!).Score, 10);

    [Fact]
    public void The_prompt_has_blanks_and_the_answers_fill_them()
    {
        Assert.Equal(
            "Raft is a protocol.\nA candidate raises its ____ and needs ____ of five votes for the ____.",
            _cloze.Prompt.Plain);
        Assert.Equal(
            "A candidate raises its term and needs 3 of five votes for the read-write lease.",
            _cloze.RightAnswer.Plain);
        Assert.Contains(
            "its <strong>&lt;b&gt;</strong> and needs <strong>____</strong> of",
            _cloze.Describe("<b>||x").Html,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Words_are_offered_by_alphabet_and_nothing_else_is_taken()
    {
        const string Keys = "kind: cloze\nwords: [term, read-write lease, 3, log, Index]";
        var words = (ClozeQuestion)Read(Keys, PartSamples.Gaps);

        Assert.Equal(["3", "Index", "log", "read-write lease", "term"], words.Words);
        Assert.Equal("term||Index", words.Read("Term||index").Response);
        Assert.Equal("Choose a word for each gap.", words.Read("term|three|log").Problem);
    }

    [Fact]
    public void An_open_answer_is_worth_the_points_that_its_author_finds_in_it()
    {
        var response = _open.Read("2,0,2\n  Sets share a replica.\r\nTwo\0 of three. ").Response!;

        Assert.Equal("0,2\nSets share a replica.\nTwo of three.", response);
        Assert.Equal(2.0 / 3, _open.GradeAnswer(response).Score, 10);
        Assert.Equal("<p>Sets share a replica.</p><p>Two of three.</p>", _open.Describe(response).Html);
        Assert.Equal(0, _open.GradeAnswer("\nI do not know.").Score);
    }

    [Theory]
    [InlineData("")]
    [InlineData("0,1")]
    [InlineData("0\n ")]
    [InlineData("3\nText")]
    [InlineData("x\nText")]
    public void Points_without_a_text_are_no_answer(string submitted) =>
        Assert.Equal("Write your answer, with at most 10,000 characters.", _open.Read(submitted).Problem);

    private static Question Read(string keys, string body) => Samples.Read(PartSamples.File(keys, body));
}
