using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>Moves through a page with the Tab key.</summary>
internal static class TabKey
{
    private const int MaxTabs = 60;

    /// <summary>Presses Tab until a button or link has focus, and asserts that the focus is visible.</summary>
    public static async Task TabTo(this IPage page, string name, AriaRole role = AriaRole.Button)
    {
        var target = page.GetByRole(role, new() { Name = name, Exact = true });
        await Expect(target.First).ToBeEnabledAsync();
        for (var tab = 0; tab < MaxTabs; tab++)
        {
            await page.Keyboard.PressAsync("Tab");
            if (await target.And(page.Locator("*:focus")).CountAsync() == 1)
            {
                await page.FocusIsVisible();
                return;
            }
        }

        Assert.Fail($"Tab does not lead to \"{name}\".");
    }

    /// <summary>Presses Tab until an element that matches a selector has focus.</summary>
    public static async Task TabInto(this IPage page, string selector)
    {
        for (var tab = 0; await page.Locator($"{selector}:focus").CountAsync() == 0; tab++)
        {
            Assert.True(tab < MaxTabs, $"Tab does not lead to {selector}.");
            await page.Keyboard.PressAsync("Tab");
        }
    }

    /// <summary>Asserts that an element has focus and a visible outline.</summary>
    public static async Task FocusIsVisible(this IPage page)
    {
        var focused = page.Locator("*:focus");
        await Expect(focused).ToHaveCountAsync(1);
        var seen = await focused.EvaluateAsync<string>(
            "e => e === document.body ? 'nothing' : getComputedStyle(e).outlineStyle + ' ' + e.outerHTML");
        Assert.DoesNotMatch("^(none|nothing)", seen);
    }
}
