using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

public sealed class SettingsTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string LightPaper = "rgb(248, 248, 246)";
    private const string DarkPaper = "rgb(17, 20, 25)";

    /// <summary>Matches the response to the settings form.</summary>
    private static readonly Func<IResponse, bool> Sent = answer => answer.Request.Method == "POST"
        && answer.Url.EndsWith("/settings", StringComparison.Ordinal);

    [Theory]
    [InlineData("Light", LightPaper, LightPaper)]
    [InlineData("Dark", DarkPaper, DarkPaper)]
    [InlineData("System", LightPaper, DarkPaper)]
    public async Task The_chosen_theme_wins_over_that_of_the_system(string choice, string byDay, string byNight)
    {
        // Selecting the current theme does nothing, so select another one first.
        await Choose(() => Press(choice == "Light" ? "Dark" : "Light"));
        await Page.RunAndWaitForResponseAsync(() => Press(choice), Sent);
        await Page.GotoAsync("/");

        await Page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
        await Expect(Page.Locator("body")).ToHaveCSSAsync("background-color", byDay);
        await Page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await Expect(Page.Locator("body")).ToHaveCSSAsync("background-color", byNight);
    }

    [Fact]
    public async Task An_open_tab_changes_only_the_setting_that_was_pressed()
    {
        await Choose(() => Press("Light"));
        var other = await Page.Context.NewPageAsync();
        await other.GotoAsync("/settings");
        var staff = other.GetByRole(AriaRole.Button, new() { Name = "Staff" });
        await other.RunAndWaitForResponseAsync(() => staff.ClickAsync(), Sent);

        await Page.RunAndWaitForResponseAsync(() => Press("Dark"), Sent);

        await other.ReloadAsync();
        await Expect(staff).ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(other.Locator("html")).ToHaveAttributeAsync("data-theme", "dark");
    }

    [Fact]
    public async Task Nothing_glides_once_that_is_chosen_though_the_system_allows_it()
    {
        await Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        await Page.GotoAsync("/");
        await Expect(Page.Locator("button").First).ToHaveCSSAsync("transition-duration", "0.12s, 0.12s");

        await Choose(() => Page.GetByLabel("Reduce motion").CheckAsync());
        await Page.GotoAsync("/");

        await Expect(Page.Locator("button").First).ToHaveCSSAsync("transition-duration", "0s");
    }

    [Fact]
    public async Task A_new_page_tells_the_time_of_the_chosen_zone()
    {
        await Choose(async () =>
        {
            await Page.GetByRole(AriaRole.Combobox, new() { Name = "Time zone" }).FillAsync("kathm");
            await Page.GetByText("Asia/Kathmandu").ClickAsync();
        });
        await Page.ReloadAsync();

        // Nepal is 5 h 45 min ahead of UTC: no other zone in use has these minutes at the same hour.
        var saved = (await Page.Locator(".local-time").InnerTextAsync()).Split(", ")[^1];
        var there = TimeOnly.FromDateTime(DateTime.UtcNow.AddMinutes(345));
        Assert.InRange(there - TimeOnly.Parse(saved, null), TimeSpan.Zero, TimeSpan.FromMinutes(2));
    }

    [Fact]
    public async Task A_change_can_be_undone()
    {
        await Choose(() => Press("Dark"));

        await Page.GetByRole(AriaRole.Button, new() { Name = "Undo" }).ClickAsync();

        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "System" }))
            .ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(Page.Locator("html")).Not.ToHaveAttributeAsync("data-theme", "dark");
    }

    private Task Press(string theme) =>
        Page.GetByRole(AriaRole.Button, new() { Name = theme, Exact = true }).ClickAsync();

    private async Task Choose(Func<Task> choice)
    {
        await Page.GotoAsync("/settings");
        await Page.RunAndWaitForResponseAsync(choice, Sent);
        await Expect(Page.Locator(".mud-snackbar")).ToContainTextAsync("Saved.");
    }
}
