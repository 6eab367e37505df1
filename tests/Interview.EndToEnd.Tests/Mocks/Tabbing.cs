using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>Going through a page with the Tab key.</summary>
internal static class Tabbing
{
    private const int MaxTabs = 100;

    /// <summary>Presses Tab until the target has focus.</summary>
    public static async Task TabTo(this IPage page, ILocator target)
    {
        await Expect(target).ToBeEnabledAsync();
        for (var tab = 0; tab < MaxTabs; tab++)
        {
            await page.Keyboard.PressAsync("Tab");
            if (await target.And(page.Locator("*:focus")).CountAsync() == 1)
            {
                return;
            }
        }

        Assert.Fail($"Tab does not lead to {target}.");
    }
}
