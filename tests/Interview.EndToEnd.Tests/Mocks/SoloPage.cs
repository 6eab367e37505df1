using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>A solo mock on the URL shortener.</summary>
internal sealed class SoloPage(IPage page)
{
    public const string SetupUrl = "/mock/url-shortener";

    public ILocator Heading => page.Locator("h1");

    /// <summary>The question, the answer, or the first estimate.</summary>
    public ILocator Field => page.Locator("form.question [name=text]").First;

    public ILocator Board => page.Locator("white-board .sheet");

    public ILocator Button(string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public async Task Start()
    {
        await page.GotoAsync(SetupUrl);
        await Press("Start");
    }

    /// <summary>Presses buttons by keyboard, and waits for the screen after each.</summary>
    public async Task Press(params string[] buttons)
    {
        foreach (var button in buttons)
        {
            await page.TabTo(Button(button));
            await PressEnter();
        }
    }

    public async Task PressEnter()
    {
        var key = await page.EvaluateAsync<string>("document.querySelector('question-screen')?.dataset.step ?? ''");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator($"question-screen:not([data-step='{key}']), .solo-report")).ToBeAttachedAsync();
        await page.UntilReady();
    }
}
