using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>The room of a mock interview about a rate limiter.</summary>
internal sealed class RoomPage(IPage page)
{
    /// <summary>The URL of the setup page.</summary>
    public const string SetupUrl = "/mock/rate-limiter";

    public IPage Page => page;

    public ILocator Stage => page.Locator("[aria-current=step] span");

    public ILocator Lines => page.Locator("#lines");

    public ILocator Say => page.Locator(".say textarea");

    public ILocator Notes => page.Locator("textarea#Notes");

    public ILocator Sizing => page.Locator("textarea#Sizing");

    /// <summary>The save status of the notes.</summary>
    public ILocator NotesState => page.Locator("form:has(#Notes) saved-draft");

    public ILocator Board => page.Locator("white-board .sheet");

    /// <summary>Opens a room. An interviewer waits for a guest, and a candidate's session starts right away.</summary>
    public static async Task<RoomPage> Enter(
        IPage page, string who = "A partner interviews me", string setupUrl = SetupUrl)
    {
        var room = new RoomPage(page);
        if (who == "I interview a partner")
        {
            await room.Open(setupUrl, "I'll interview");
        }
        else
        {
            using var partner = await room.MeetInterviewer(setupUrl);
        }

        return room;
    }

    /// <summary>Starts a session as the candidate.</summary>
    public async Task<HttpPartner> MeetInterviewer(string setupUrl = SetupUrl)
    {
        await Open(setupUrl, "Start");
        var partner = await HttpPartner.Join(await page.GetByLabel("Link for your partner").InputValueAsync());
        await Expect(Say).ToBeAttachedAsync();
        return partner;
    }

    /// <summary>Waits for the scripts: from then on, what is typed is saved.</summary>
    public Task IsReady() => page.WaitForFunctionAsync(
        "() => ['mock-room', 'white-board'].every(name => customElements.get(name))");

    public ILocator Button(string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    /// <summary>Advances to the next stage as the interviewer, given its lowercase name.</summary>
    public async Task AdvanceTo(string stage)
    {
        await Button($"On to {stage}").ClickAsync();
        await Expect(Stage).ToHaveTextAsync(stage, new() { IgnoreCase = true });
    }

    /// <summary>Adds a box to the focused whiteboard using the keyboard.</summary>
    public async Task AddBox(string label)
    {
        await page.Keyboard.PressAsync("b");
        await Expect(page.GetByLabel("Box label")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync(label);
        await page.Keyboard.PressAsync("Enter");
    }

    private async Task Open(string setupUrl, string button)
    {
        await page.GotoAsync(setupUrl);
        await page.GetByText("With a friend", new() { Exact = true }).ClickAsync();
        await Button(button).ClickAsync();
        await IsReady();
    }
}
