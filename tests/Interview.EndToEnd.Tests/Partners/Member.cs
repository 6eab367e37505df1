using System.Globalization;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Mocks;
using Interview.Web.Tests.Hosting;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Partners;

/// <summary>Someone who practices with partners, in a browser context of their own.</summary>
internal sealed class Member(Visitor visitor)
{
    public Visitor Visitor => visitor;

    public IPage Page => visitor.Page;

    public RoomPage Room => new(Page);

    public ILocator Heading => Page.Locator("h1");

    /// <summary>The problems found on the checked pages.</summary>
    public List<string> Findings { get; } = [];

    public static async Task<Member> SignIn(IBrowser browser, AppWithPartners app, string name)
    {
        var member = new Member(await Visitor.Arrive(browser, app.Listen(), hasServiceWorker: false));
        await app.Register($"{name}@example.org");
        await member.Page.GotoAsync("/account/sign-in?returnUrl=/partners");
        await member.Page.Locator("[name=email]").FillAsync($"{name}@example.org");
        await member.Page.Locator("[name=password]").FillAsync(AppWithPartners.Password);
        await member.Page.Keyboard.PressAsync("Enter");
        await member.Page.GetByLabel("First name").FillAsync(name);
        await member.Page.GetByLabel("I'm 18 or older").CheckAsync();
        await member.Press("Continue");
        await Expect(member.Heading).ToHaveTextAsync("When are you free?");
        return member;
    }

    public ILocator Hour(DateOnly day, int hour) =>
        Page.Locator($"[value='{day.ToString("O", CultureInfo.InvariantCulture)}T{hour}']");

    /// <summary>Marks 6 to 8 PM of a day, the second hour by keyboard.</summary>
    public async Task Mark(DateOnly day)
    {
        await Page.GotoAsync("/partners");
        await Page.WaitForFunctionAsync("() => customElements.get('week-grid')");
        await Hour(day, 18).ClickAsync();
        await Page.Keyboard.PressAsync("ArrowDown");
        await Page.Keyboard.PressAsync("Space");
        await Expect(Hour(day, 19)).ToBeCheckedAsync();
        await Expect(Page.Locator("#best:not([aria-busy]) .primary")).ToBeVisibleAsync();
    }

    /// <summary>Presses a button or a link that loads another page, and waits for that.</summary>
    public async Task Press(string button)
    {
        var pressed = Page.Locator("button, a").GetByText(button, new() { Exact = true });
        await Expect(pressed).ToBeVisibleAsync();
        await Page.EvaluateAsync("window.isLeft = true");
        await pressed.ClickAsync();
        await Page.WaitForFunctionAsync("() => !window.isLeft && document.readyState === 'complete'");
    }

    /// <summary>Goes to the match that every page shows.</summary>
    public async Task OpenMatch()
    {
        await Page.GotoAsync("/guides");
        await Page.GotoAsync((await Page.Locator(".match-bar a").GetAttributeAsync("href"))!);
    }

    public async Task Enter()
    {
        await OpenMatch();
        await Press("Enter the room");
        await Room.IsReady();
    }

    /// <summary>Triggers heartbeats until the text appears, instead of waiting for the page's timer.</summary>
    public async Task SendHeartbeatsUntil(string text)
    {
        await Page.EvaluateAsync(
            "() => { window.beats = setInterval(() => document.dispatchEvent(new Event('visibilitychange')), 500); }");
        await Expect(Page.GetByText(text).Last).ToBeVisibleAsync();
        await Page.EvaluateAsync("clearInterval(window.beats)");
    }

    public async Task CheckAccessibility(string state) =>
        Findings.AddRange([.. await Axe.Findings(Page, state), .. await Adapting.Faults(Page)]);
}
