using System.Text;
using Interview.Questions;
using Interview.Questions.Kinds.Open;

namespace Interview.Exchange.Tests;

public sealed class InterviewListTests
{
    private const string FullChoice = "Topic,Question,A,B,C,Answer,Points,Minutes,Follow-ups,Red flags\n"
        + "On call,Which expires?,A lease,A session,Both A and B,C,2.5,5 min,When?,Guesses";

    private static readonly QuestionBank Bank = QuestionBank.Load(Path.Combine(AppContext.BaseDirectory, "Tables"));

    [Theory]
    [InlineData("1. Walk me through a deploy.\n2. Why shard?\n3. Your worst outage.")]
    [InlineData("- Walk me through a deploy.\n- Why shard?\n\n- Your worst outage.")]
    [InlineData("## [[↑]](#top) Ops\n*Q: Walk me through a deploy.*\n*Q: Why shard?*\n*Q: Your worst outage.*")]
    [InlineData("Question\nWalk me through a deploy.\nWhy shard?\nYour worst outage.")]
    [InlineData("Owner,Question\nAl,Walk me through a deploy.\nBo,Why shard?\nCy,Your worst outage.")]
    public void A_written_question_needs_only_a_prompt(string text) => Assert.Equal(
        ["Walk me through a deploy.", "Why shard?", "Your worst outage."],
        Read(text).Select(question => question.Prompt.Plain + question.RightAnswer.Plain));

    [Theory]
    [InlineData("Competency,Question,What to look for,Follow-up,Red flags\nData,Why shard?,Size; Load,How?,Always")]
    [InlineData("## Data\n1. Why shard?\n   - How?\n   - Rubric:\n     - Size\n     - Load\n   Red flag: Always")]
    public void Notes_for_interviewers_never_become_the_answer(string text)
    {
        var question = Assert.IsType<OpenQuestion>(Assert.Single(Read(text)));

        Assert.Equal(("Data", ""), (question.TeamTopic, question.ModelAnswer.Plain));
        Assert.Equal(["Size", "Load"], question.Rubric.Select(point => point.Text.Plain));
        Assert.Equal(("How?", "Always"), (question.FollowUps.Single().Plain, question.RedFlags.Single().Plain));
    }

    [Theory]
    [InlineData("Number", "3", "numeric")]
    [InlineData("True/False", "T", "true-false")]
    [InlineData("Essay", "true", "open")]
    [InlineData("Number", "Many", "open")]
    [InlineData("Behavioral", "", "open")]
    public void The_type_column_sets_the_kind(string type, string answer, string kind) =>
        Assert.Equal(kind, Read($"Type,Question,Answer\n{type},Well?,{answer}")[0].Kind);

    [Theory]
    [InlineData("Both A and B", "", true)]
    [InlineData("(a) & (b)", "", true)]
    [InlineData("1 and 2 only", "", true)]
    [InlineData("None of the above.", "", true)]
    [InlineData("All of these", "", true)]
    [InlineData("The first two", "", true)]
    [InlineData("Zab", "Option B is older.", true)]
    [InlineData("A lease and a token", "It can answer a read.", false)]
    [InlineData("Latency above 5 ms", "", false)]
    public void Text_about_positions_keeps_the_order(string option, string why, bool keepsOrder) => Assert.Equal(
        keepsOrder, Read($"Question,A,B,C,Answer,Why\nWhich?,Raft,Paxos,{option},C,{why}")[0].KeepsOrder);

    [Theory]
    [InlineData("""
        <quiz><question type="multichoice"><questiontext><text>Which?</text></questiontext>
        <shuffleanswers>0</shuffleanswers><answer fraction="100"><text>x</text></answer>
        <answer fraction="0"><text>y</text></answer></question></quiz>
        """)]
    [InlineData("""
        <questestinterop><item><presentation><material><mattext>Which?</mattext></material><response_lid ident="r">
        <render_choice shuffle="No"><response_label ident="x"><material><mattext>x</mattext></material></response_label>
        <response_label ident="y"><material><mattext>y</mattext></material></response_label></render_choice>
        </response_lid></presentation><resprocessing><respcondition><conditionvar><varequal respident="r">x</varequal>
        </conditionvar><setvar action="Set">100</setvar></respcondition></resprocessing></item></questestinterop>
        """)]
    [InlineData("""
        <assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p1"><responseDeclaration identifier="r">
        <correctResponse><value>x</value></correctResponse></responseDeclaration><itemBody><p>Which?</p>
        <choiceInteraction responseIdentifier="r" shuffle="false"><simpleChoice identifier="x">x</simpleChoice>
        <simpleChoice identifier="y">y</simpleChoice></choiceInteraction></itemBody></assessmentItem>
        """)]
    public void A_flag_against_shuffling_keeps_the_order(string xml) => Assert.True(Read(xml)[0].KeepsOrder);

    [Theory]
    [InlineData("markdown")]
    [InlineData("csv")]
    [InlineData("moodle")]
    [InlineData("gift")]
    [InlineData("qti")]
    [InlineData("anki")]
    public void An_export_keeps_the_teams_fields(string format)
    {
        using var file = new MemoryStream();
        Exporting.Write(format, Read(FullChoice), file);

        var question = Parse(Reading.Of(format, file.ToArray()).Files.Single().Text);

        Assert.Equal(("On call", 2.5, 5), (question.TeamTopic, question.Points, question.SuggestedMinutes));
        Assert.Equal(("When?", "Guesses"), (question.FollowUps.Single().Plain, question.RedFlags.Single().Plain));
        Assert.Equal("<b>C.</b> Both A and B", question.RightAnswer.Html);
    }

    [Fact]
    public void An_export_names_the_fields_that_it_loses() => Assert.Empty(
        ((string[])["a fixed order of options", "points and minutes", "follow-ups and red flags"]).Except(
            Exporting.Write("aiken", Read(FullChoice), Stream.Null).Losses.Select(loss => loss.What),
            StringComparer.Ordinal));

    [Theory]
    [InlineData("1,500 ms", "open numeric", "1,500 ms")]
    [InlineData("Yes", "open true-false", "True")]
    [InlineData("- Mutex\n- **Lease**\n\nIt has a TTL.", "open single-choice multiple-choice", "Lease")]
    [InlineData("Answer:\n- Lease ✅\n- Mutex", "open single-choice multiple-choice", "Lease")]
    [InlineData("3 of 5", "open", "3 of 5")]
    public void A_kind_is_offered_if_the_answer_fits_it(string answer, string kinds, string key)
    {
        var source = QuestionSource.SetField(Read($"## Which?\n\n{answer}")[0].Source, "points", "3");

        var changed = Parse(QuestionSource.ChangeKind(source, kinds.Split(' ')[^1]));
        var written = QuestionSource.ChangeKind(changed.Source, "open");

        Assert.Equal(kinds, string.Join(' ', QuestionSource.ListKinds(source)));
        Assert.Equal((key, 3), (changed.RightAnswer.Plain, changed.Points));
        Assert.Equal(kinds, string.Join(' ', QuestionSource.ListKinds(written)));
    }

    [Fact]
    public void A_deck_of_cards_is_refused() => Assert.Contains(
        "Cards between",
        Reading.Of("markdown", "---\ndeck: Locks\n---\n\nWhy lock?\n\n. . .\n\nRaces.\n\n---\n").Problem?.What,
        StringComparison.Ordinal);

    private static Question Parse(string source) =>
        Bank.Restore("own/a", QuestionSource.SetField(source, "id", "own/a"));

    private static List<Question> Read(string text) => [.. new ImportReader("own", new ImportDefaults("none", 3))
        .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "").Files.Select(file => Parse(file.Text))];
}
