using AngleSharp.Html.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Ai;

/// <summary>"Ask about this" is in view after every kind of answer, and the model gets what was answered.</summary>
public sealed class AskAboutThisTests(ModelAccessTests.ModelApp app) : IClassFixture<ModelAccessTests.ModelApp>
{
    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task After_a_question_the_button_is_beside_Next()
    {
        const string Id = "concurrency/oversell-one-update";
        var before = await _browser.Page($"/questions/{Id}");

        var after = await _browser.SubmitCard(Id, before, ("help", "reveal"));

        Assert.Null(before.QuerySelector("[data-asks]"));
        Assert.Equal("Ask about this", after.QuerySelector(".question-actions [data-asks]")!.TextContent.Trim());
    }

    [Fact]
    public async Task After_a_decision_the_model_gets_the_situation_and_the_choice()
    {
        const string Url = "/explain/concurrency/lock-ttl-lease";
        Assert.Null((await _browser.Page(Url)).QuerySelector("[data-asks]"));
        using var decided = await _browser.Submit(
            Url, "form.question", ("control-0", "2"), ("control-1", "0"), ("control-2", "0"));

        await Ask(await _browser.Page(decided.Target()!));

        Assert.Contains("Worker A locks an invoice", Read("material"), StringComparison.Ordinal);
        Assert.Contains("Lock TTL: 30 s", Read("answer"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_an_exercise_the_model_gets_the_task_and_the_code_but_no_solution()
    {
        var exercise = TestContent.Bank.FindExercise("blocking-queue")!;
        using var judged = await _browser.Submit("/code/blocking-queue", "form.code-sheet", ("code", "mine = 1"));

        await Ask(await judged.Page());

        Assert.Equal($"## The coding exercise\n{exercise.Prompt.Plain}", Read("material"));
        Assert.EndsWith("mine = 1", Read("answer").TrimEnd(), StringComparison.Ordinal);
    }

    private string Read(string part) => app.Model.Prompt.GetProperty(part).GetString()!;

    private async Task Ask(IHtmlDocument page)
    {
        var receipt = page.QuerySelector("[data-receipt]")!.GetAttribute("data-receipt");
        using var response = await _browser.PutAsJsonAsync(
            "/speak/why", new { receipt, question = "Why?" }, TestContext.Current.CancellationToken);
        response.EnsureSuccessStatusCode();
    }
}
