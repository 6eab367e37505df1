using Interview.Mocks.Prompts;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Interviews.Ai;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Answering.Feedback;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Answering;

[Collection(nameof(SharedApp))]
public sealed class AskAboutTests(App app)
{
    private const string Id = "replication/quorum-overlap";

    [Fact]
    public async Task It_is_offered_only_once_the_answer_is_shown()
    {
        using var browser = app.CreateClient();
        var asked = await browser.Page($"/questions/{Id}");

        var shown = await browser.SubmitCard(Id, asked, ("help", "reveal"));

        Assert.Null(asked.QuerySelector("[data-material]"));
        Assert.Contains("I didn't answer.", shown.QuerySelector("[data-material]")!.GetAttribute("data-material"));
    }

    [Fact]
    public void It_has_the_question_the_choice_the_run_and_the_key()
    {
        var text = CreateMaterial(TestContent.Bank.Find(Id)!, response: "2").Write();

        Assert.Matches(
            "(?s)Password hashes.*## My answer\nIt depends on which.*For “It depends.*waits for both B and C.*"
            + "## The key\nThe new password works",
            text);
    }

    [Fact]
    [Trait("Category", "Slow"), Trait("Category", "CI")]
    public void Every_question_fits_into_a_prompt() => Assert.All(
        TestContent.Bank.Questions.Concat(TestContent.Bank.MockQuestions),
        question =>
        {
            var prompt = CreateMaterial(question, response: null).CreatePrompt(new string('何', 1000));
            Assert.False(prompt.Build().IsTooLong, question.Id);
            Assert.Equal("So.", prompt.Parse("So."));
            var points = (question as OpenQuestion)?.Rubric.Select(point => point.Text.Plain) ?? [];
            var answer = new string('限', OpenQuestion.MaxLength);
            Assert.False(new AnswerPrompt(question.Prompt.Plain, [.. points], answer).Build().IsTooLong, question.Id);
        });

    [Fact]
    public async Task A_receipt_leads_to_the_variant_that_the_learner_saw()
    {
        var questions = app.Services.GetRequiredService<FinishedQuestions>();
        var variants = TestContent.Bank.Questions.Where(question => question.Family is not null).Take(20)
            .Select(question => question.Draw(ulong.MaxValue - 7)).ToList();

        Assert.NotEmpty(variants);
        foreach (var variant in variants)
        {
            var found = await questions.Find(AnswerReceipt.Of(Guid.Empty, variant), CancellationToken.None);
            Assert.Equal(variant.Prompt.Plain, found!.Question.Prompt.Plain);
        }
    }

    private static QuestionMaterial CreateMaterial(Question question, string? response)
    {
        var item = QuestionCardState.CreateItem(question);
        item = response is null ? item : item.WithTry(response, TestClock.Start);
        return new QuestionMaterial(TestContent.Bank, new QuestionCardState(item with { IsSettled = true }));
    }
}
