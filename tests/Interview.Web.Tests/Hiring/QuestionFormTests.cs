using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Open;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedApp))]
public sealed class QuestionFormTests(App app)
{
    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Fact]
    public void Bank_questions_of_the_common_kinds_pass_through_the_form_unchanged()
    {
        var questions = Bank.Questions
            .Where(question => question.Family is null && QuestionForm.Kinds.Any(kind => kind.Value == question.Kind));

        Assert.NotEmpty(questions);
        Assert.All(questions, question =>
        {
            var text = QuestionFormParser.Parse(question.Source)!.ToMarkdown();
            Assert.Equal(question.Source.Split("\n---\n")[0], text.Split("\n---\n")[0]);
            Assert.Equal(ListParts(question), ListParts(Bank.Restore(question.Id, text)));
        });
    }

    [Theory]
    [InlineData("Kafka: lag")]
    [InlineData("Incident #12")]
    [InlineData("\"Exactly once\" isn't")]
    [InlineData("[draft] *a & b")]
    [InlineData("null")]
    [InlineData("> 5 ms 🙂")]
    public void A_title_stays_text(string title)
    {
        var form = QuestionFormParser.Parse(TeamQuestionText.Example)!;

        form.Title = title;

        Assert.Equal(title, Read(form.ToMarkdown()).Title);
    }

    [Theory]
    [InlineData("Which one?\r\n- [x] A\r\n- [ ] B", "Which one?", "single-choice")]
    [InlineData("# Kafka: lag\n\nWhich?\n\n* [x] A\n* [X] B\n* [ ] C", "Kafka: lag", "multiple-choice")]
    [InlineData("Why?\n\n## Model answer\n\nBecause.", "Why?", "open")]
    [InlineData(
        "---\ntitle: Kafka: lag\nkind: numeric\ntopic: a\nlevel: 2\nanswer: 1\n---\nN?", "Kafka: lag", "numeric")]
    public void Markdown_needs_neither_front_matter_nor_quotes(string text, string title, string kind)
    {
        var question = Read(text);

        Assert.Equal((title, kind), (question.Title, question.Kind));
    }

    [Fact]
    public void A_list_in_the_prompt_and_code_in_an_option_stay_where_they_were_typed()
    {
        var form = new QuestionForm { Prompt = "Given:\n- three nodes\n- one leader" };
        form.Options[0].Text = "Run this:\n```\n# retry\n\nsend()\n```";
        form.Options[2].Text = "> 5 ms";
        form.SetCorrectOptions([2]);

        var reopened = QuestionFormParser.Parse(form.ToMarkdown())!;

        Assert.Equal((form.Prompt, form.Options[0].Text), (reopened.Prompt, reopened.Options[0].Text));
        Assert.Equal("> 5 ms", Read(form.ToMarkdown()).RightAnswer.Plain);
    }

    [Theory]
    [InlineData("---\nkind: order\n---\n1. A\n2. B")]
    [InlineData("---\nkind: open\n---\nWhy?\n## Rubric\nNot a list")]
    [InlineData("---\nkind: single-choice\nanswer: B\n---\nWhich?")]
    [InlineData("---\ntitle: Unclosed")]
    public void What_the_form_cannot_hold_stays_in_Markdown(string text) => Assert.Null(QuestionFormParser.Parse(text));

    [Theory]
    [InlineData("2*f*n", "2*f*n")]
    [InlineData("__init__", "__init__")]
    [InlineData("Call `a*b`", "Call a*b")]
    public void An_option_stays_as_typed(string typed, string shown)
    {
        var form = QuestionFormParser.Parse(TeamQuestionText.Example)!;

        form.Options[0].Text = typed;

        Assert.Equal(shown, Read(form.ToMarkdown()).RightAnswer.Plain);
        Assert.Equal(typed, QuestionFormParser.Parse(form.ToMarkdown())!.Options[0].Text);
    }

    [Fact]
    public void A_written_question_can_have_headings_and_follow_ups_but_no_answer()
    {
        var form = new QuestionForm { Kind = "open", Prompt = "Design it.\n\n## Goals\n\nFast", FollowUps = "A?\nB?" };
        form.Rubric[0].Text = "Caches";

        var question = Read(form.ToMarkdown());

        Assert.Null(form.FindMissingInput());
        Assert.Contains("<h3>Goals</h3>", question.Prompt.Html, StringComparison.Ordinal);
        Assert.Equal(["A?", "B?"], question.FollowUps.Select(text => text.Plain));
        Assert.Equal(form.Prompt, QuestionFormParser.Parse(question.Source)!.Prompt);
    }

    [Fact]
    public void A_misnamed_answer_never_becomes_part_of_the_prompt() =>
        Assert.Throws<UnreadableQuestionException>(() => Read("Why?\n\n## Answer\n\nBecause."));

    [Fact]
    public void An_option_about_positions_keeps_the_order_once_the_question_is_edited()
    {
        var form = QuestionFormParser.Parse("Which?\n- [ ] Raft\n- [ ] Paxos\n- [x] Both A and B\n- [ ] Gossip")!;
        var stored = Read(form.ToMarkdown());

        form.IsEdited = true;

        Assert.Equal<int>(OptionOrder.Shuffled(1, 4), OptionOrder.For(stored, 1));
        Assert.Equal<int>([0, 1, 2, 3], OptionOrder.For(Read(form.ToMarkdown()), 1));
    }

    private static List<string?> ListParts(Question question) =>
    [
        question.Prompt.Html,
        question.RightAnswer.Html,
        question.Explanation.Html,
        question.CommonAnswer?.Html,
        .. question.Hints.Select(hint => hint.Html),
        .. ((question as ChoiceQuestion)?.Options ?? [])
            .Select(option => $"{option.Text.Html} {option.Misconception} {option.Feedback?.Html}"),
        .. ((question as OpenQuestion)?.Rubric ?? []).SelectMany(point => point.Terms.Add(point.Text.Html)),
    ];

    private Question Read(string text) =>
        Bank.Restore("own/a", TeamQuestionText.WithId("own/a", QuestionFormParser.Normalize(text)));
}
