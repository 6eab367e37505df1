using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Accounts;

public sealed class LocalHistoryTests(Chromium chromium, PersonalAppProcess app)
    : BrowserTest(chromium, app), IClassFixture<PersonalAppProcess>
{
    private const string Offer = ".history-offer";

    [Fact]
    public async Task Another_browser_on_my_computer_continues_my_history_and_both_keep_working()
    {
        await AnswerFirstQuestion(Page);
        var other = (await CreateVisitor("localhost")).Page;
        await other.GotoAsync("/");
        await Expect(other.Locator(Offer)).ToContainTextAsync("1 answer");
        Assert.Empty(await Axe.Findings(other, "the offer of a history"));
        await AnswerFirstQuestion(other);
        await AssertRefusedThroughProxy(other);

        await other.GotoAsync("/progress");
        await other.GetByRole(AriaRole.Button, new() { Name = "Continue this history" }).ClickAsync();

        await Expect(other.Locator(Offer)).ToHaveCountAsync(0);
        foreach (var page in new[] { Page, other })
        {
            await page.GotoAsync("/progress");
            await Expect(page.Locator(Offer)).ToHaveCountAsync(0);
            Assert.Equal(2, await page.EvaluateAsync<int>(
                "fetch('/account/data.json').then(file => file.json()).then(data => data.answers.length)"));
        }
    }

    private static async Task AnswerFirstQuestion(IPage page)
    {
        var quiz = await QuizPage.Start(page);
        await quiz.Check(0);
    }

    private static async Task AssertRefusedThroughProxy(IPage page)
    {
        await page.GotoAsync("/progress");
        var form = page.Context.APIRequest.CreateFormData();
        foreach (var field in await page.Locator($"{Offer} input").AllAsync())
        {
            form.Set((await field.GetAttributeAsync("name"))!, await field.InputValueAsync());
        }

        KeyValuePair<string, string>[] headers = [new("X-Forwarded-For", "127.0.0.1")];
        var action = await page.Locator($"{Offer} form").GetAttributeAsync("action");
        var posted = await page.APIRequest.PostAsync(action!, new() { Form = form, Headers = headers });
        var progress = await page.APIRequest.GetAsync("/progress", new() { Headers = headers });

        Assert.Equal(400, posted.Status);
        Assert.DoesNotContain(Offer[1..], await progress.TextAsync(), StringComparison.Ordinal);
        await page.ReloadAsync();
        await Expect(page.Locator(Offer)).ToContainTextAsync("1 answer");
    }
}
