using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Mocks;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

/// <summary>Tests text fields against the requirements of iPhones and Safari.</summary>
public sealed class FieldTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string Fields = "input:not([type=hidden], [type=radio], [type=checkbox]), select, textarea";

    [Fact]
    public async Task No_field_is_so_small_that_an_iPhone_zooms_in_on_it()
    {
        await Page.SetViewportSizeAsync(390, 844);
        foreach (var address in new[] { "/try/history", "/questions", "/scenarios/lost-update?run=yes" })
        {
            await Page.GotoAsync(address);

            var sizes = await Page.EvaluateAsync<double[]>(
                "all => [...document.querySelectorAll(all)].map(one => parseFloat(getComputedStyle(one).fontSize))",
                Fields);

            Assert.True(sizes.Min() >= 16, $"{address} has a field with {sizes.Min()} px.");
        }
    }

    [Fact]
    public async Task The_Enter_that_accepts_a_word_in_Safari_sends_no_question()
    {
        var room = await RoomPage.Enter(Page);
        await room.Say.FillAsync("限流");

        Assert.False(await TakesEnter(room.Say, keyCode: 229));
        Assert.True(await TakesEnter(room.Say, keyCode: 13));
    }

    [Fact]
    public async Task The_Enter_that_accepts_a_word_in_Safari_opens_no_search_result()
    {
        await Page.GotoAsync("/guides");
        await Page.Keyboard.PressAsync("/");
        var search = Page.Locator("#search input");
        await search.FillAsync("quorum");
        await Expect(Page.Locator("#search [aria-selected=true]")).ToBeVisibleAsync();

        Assert.False(await TakesEnter(search, keyCode: 229));
        Assert.True(await TakesEnter(search, keyCode: 13));
    }

    private static Task<bool> TakesEnter(ILocator field, int keyCode) => field.EvaluateAsync<bool>(
        """
        (field, keyCode) => !field.dispatchEvent(
            new KeyboardEvent("keydown", { key: "Enter", keyCode, bubbles: true, cancelable: true }))
        """,
        keyCode);
}
