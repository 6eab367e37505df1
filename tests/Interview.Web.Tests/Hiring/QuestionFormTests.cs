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
        var form = QuestionFormParser.Parse(ItemText.Example)!;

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
        Bank.Restore("own/a", ItemText.WithId("own/a", QuestionFormParser.Normalize(text)));
}
