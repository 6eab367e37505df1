using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

public sealed class LinkTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Theory]
    [InlineData("/settings#ai")]
    [InlineData("/settings?from=docs#ai")]
    [InlineData("/questions/import#main")]
    public async Task A_link_with_a_fragment_opens_a_page_that_needs_a_full_load(string url)
    {
        await Page.GotoAsync("/docs");
        await Page.Locator("h1").EvaluateAsync("(h1, url) => h1.innerHTML = `<a href='${url}'>Open it</a>`", url);

        await Page.GetByRole(AriaRole.Link, new() { Name = "Open it" }).ClickAsync();

        await Expect(Page.Locator("script[src*=MudBlazor]")).ToBeAttachedAsync();
        await Expect(Page).ToHaveURLAsync(url);
        await Page.GoBackAsync();
        await Expect(Page).ToHaveURLAsync("/docs");
        await Expect(Page.Locator("script[src*=MudBlazor]")).ToHaveCountAsync(0);
    }
}
