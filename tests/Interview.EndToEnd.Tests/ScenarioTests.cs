using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

public sealed class ScenarioTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_right_prediction_is_said_to_be_right_and_the_address_shows_the_same_to_anybody()
    {
        await Page.GotoAsync("/scenarios/quorum?n=3&w=2&r=2&down=2&ask=works");
        await Predict("neither");
        await Expect(Verdict(Page)).ToContainTextAsync("You called it");
        await Expect(Page).ToHaveURLAsync(new Regex("down_2", RegexOptions.None, TimeSpan.FromSeconds(1)));

        var other = await Arrive();
        await other.Page.GotoAsync(Page.Url);

        await Expect(other.Page.Locator(".stage")).ToHaveTextAsync(
            await Page.Locator(".stage").InnerTextAsync(), new() { UseInnerText = true });
    }

    [Fact]
    public async Task A_wrong_prediction_is_told_what_the_run_says()
    {
        await Page.GotoAsync("/scenarios/quorum?n=3&w=2&r=2&down=2&ask=works");
        await Predict("both");

        await Expect(Verdict(Page)).ToContainTextAsync("Not quite");
        await Expect(Verdict(Page)).ToContainTextAsync("You said both. The answer is neither.");
    }

    [Fact]
    public async Task Another_setting_takes_the_result_away_until_it_is_predicted_again()
    {
        await Page.GotoAsync("/scenarios/quorum?n=3&w=1&r=1&run=yes");
        var table = Page.Locator(".fact-table");
        await Expect(table).ToBeVisibleAsync();

        await Page.Locator(".setting:has(#set-w)").GetByLabel("Increment").ClickAsync();

        await Expect(table).ToHaveCountAsync(0);
        await Page.GetByText("Skip and run").ClickAsync();
        await Expect(table).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData("n=99&w=2&r=2", "“Replicas” was 99")]
    [InlineData("n=3&w=5&r=2", "(W)” was 5")]
    [InlineData("n=3&seed=first", "seed was")]
    [InlineData("n=3&ask=weather", "no prediction")]
    public async Task A_value_that_cannot_be_used_is_replaced_and_said(string query, string notice)
    {
        await Page.GotoAsync($"/scenarios/quorum?{query}");

        await Expect(Page.Locator(".callout[data-kind=warning]")).ToContainTextAsync(notice);
    }

    private Task Predict(string choice) =>
        Page.Locator(".prediction .choices").GetByRole(AriaRole.Button, new() { Name = choice }).ClickAsync();

    private static ILocator Verdict(IPage page) => page.Locator(".callout[role=status]");
}
