using System.Net;
using Interview.Questions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class CheckYourselfTests(App app)
{
    private const string OwnQuestion = "replication/quorum-two-down";

    private readonly HttpClient _browser = app.CreateClient();

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Fact]
    public void Every_scenario_has_a_question_that_the_app_grades() => Assert.All(Bank.Stories, story =>
    {
        var question = Assert.Single(Bank.Questions, question => question.Id == story.CheckQuestion);

        Assert.Equal("single-choice", question.Kind);
    });

    [Fact]
    public async Task The_question_leads_back_to_the_same_picture_and_on_to_its_topic()
    {
        var url = await FindQuestion("quorum?w=2&r=1");

        var page = await _browser.Page(url);

        Assert.StartsWith($"/questions/{OwnQuestion}?", url, StringComparison.Ordinal);
        Assert.Contains("Check yourself · Quorums", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector("a[href^='/scenarios/quorum?n=3&w=2&r=1&']"));
        using var answer = await _browser.Submit(url, "form.question", ("help", "reveal"));
        var next = (await answer.Page()).QuerySelectorAll("a").Single(link => link.TextContent == "More on this topic");
        Assert.Contains("topic=replication", next.GetAttribute("href"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_answer_counts_in_the_days_questions_and_the_next_question_is_new()
    {
        var url = await FindQuestion("quorum");

        using var answer = await _browser.Submit(url, "form.question", ("answer", "0"));

        var row = Assert.Single((await _browser.Page("/progress")).QuerySelectorAll(".score-row"));
        Assert.Matches("Questions.* of 1", row.TextContent.ReplaceLineEndings(" "));
        var nextId = (await FindQuestion("quorum")).Split('?')[0]["/questions/".Length..];
        var next = Bank.Questions.Single(question => question.Id == nextId);
        Assert.NotEqual(OwnQuestion, nextId);
        Assert.Equal(("replication/quorum", "single-choice"), (next.Topic, next.Kind));
    }

    private async Task<string> FindQuestion(string link)
    {
        var button = (await _browser.Page($"/scenarios/{link}")).QuerySelector(".check-yourself")!;
        using var response = await _browser.GetAsync(
            new Uri(button.GetAttribute("href")!, UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Redirect, response.StatusCode);
        return response.Target()!;
    }
}
