using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;

namespace Interview.EndToEnd.Tests.Assessing;

public sealed class QuestionGridTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string Sheet = """
        Question,A,B,Answer,Topic,Owner
        Which of these locks ends by itself when its holder crashes and never comes back?,Mutex,Lease,B,Locks,Ana
        Why retry?,,,Networks lose messages,Distributed systems in production,
        """;

    /// <summary>Lists the grid's parts that overlap, leave the page, or are too narrow to read.</summary>
    private const string FindLayoutFaults = """
        () => {
          const root = document.querySelector(".mud-dialog") ?? document;
          const parts = [...root.querySelectorAll(`.question-grid :is(.question-text, [data-status], select,
            [type=text], [type=search], .mud-checkbox, .sortable-column-header, .selection button),
            .import-bar > *, .import-source textarea, .import-card`)]
            .map((part) => ({ name: part.ariaLabel ?? part.textContent, box: part.getBoundingClientRect(), part }));
          const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
            && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
          return parts.flatMap(({ name, box, part }, index) => [
            ...parts.slice(index + 1).filter((other) => overlap(box, other.box))
              .map((other) => `${name} / ${other.name}`),
            ...box.left < 0 || box.right > innerWidth ? [`${name} is off the page`] : [],
            ...box.width < (part.matches(".question-text") ? 260 : 20) ? [`${name} is ${box.width} wide`] : [],
          ]);
        }
        """;

    [Fact]
    public async Task Nothing_overlaps_in_the_preview_or_in_the_list()
    {
        var teamUrl = await OpenPreview();
        await AssertUsableAtEachWidth("the preview");

        await ImportAndOpenList(teamUrl);
        await AssertUsableAtEachWidth("the list");
    }

    [Fact]
    public async Task Pasted_text_survives_a_reload()
    {
        var teamUrl = await OpenPreview();

        await Page.GotoAsync($"{teamUrl}/items?add=paste");

        await Expect(Page.GetByLabel("Your text")).ToHaveValueAsync(Sheet);
        await Expect(Page.Locator(".import-card")).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task Typing_in_a_long_text_keeps_the_connection()
    {
        await OpenPreview();
        var reconnects = 0;
        Page.WebSocket += (_, _) => Interlocked.Increment(ref reconnects);

        await Page.GetByLabel("Your text").FillAsync($"{new string('x', 150_000)}\n\n## Why ");
        await Page.Keyboard.TypeAsync("lock?");

        await Expect(Page.Locator(".import-prompt")).ToHaveTextAsync(["Why lock?"]);
        Assert.Equal(0, reconnects);
    }

    [Fact]
    public async Task A_cell_is_marked_until_it_is_stored_and_a_lost_edit_is_reported()
    {
        var (toServer, _) = await SocketGate.Attach(Page);
        await ImportAndOpenList(await OpenPreview());
        var marked = Page.Locator("[data-unsaved]");

        await Page.GetByLabel("Points: Why retry?").FillAsync("2.50");
        await Expect(marked).ToHaveCountAsync(1);
        await Page.Keyboard.PressAsync("Tab");
        await Expect(marked).ToHaveCountAsync(0);

        toServer.Pause();
        await Page.GetByLabel("Topic: Why retry?").FillAsync("Retries");
        await Page.Keyboard.PressAsync("Tab");
        await Expect(marked).ToHaveCountAsync(1);

        await Page.ReloadAsync();
        await Expect(Page.Locator(".unsaved-edits li")).ToHaveTextAsync(["Topic: Why retry? → Retries"]);
        await Expect(Page.GetByLabel("Points: Why retry?")).ToHaveValueAsync("2.5");
    }

    private async Task<string> OpenPreview()
    {
        var (email, teamUrl, _) = await App.CreateTeamWithSet();
        await new AccountPages(Page, App) { Email = email }.SignIn(HiringTeam.Password);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Account");
        await Page.GotoAsync($"{teamUrl}/items?add=paste");
        await Page.GetByLabel("Your text").FillAsync(Sheet);
        await Expect(Page.Locator(".import-card")).ToHaveCountAsync(2);
        await Page.UntilReady();
        return teamUrl;
    }

    private async Task ImportAndOpenList(string teamUrl)
    {
        await Page.Locator(".mud-dialog button.primary").ClickAsync();
        await Expect(Page.Locator(".import-editor")).ToHaveCountAsync(0);
        await Page.GotoAsync($"{teamUrl}/items");
        await Page.UntilReady();
    }

    private async Task AssertUsableAtEachWidth(string page)
    {
        foreach (var width in (int[])[390, 768, 880, 1280])
        {
            await Page.SetViewportSizeAsync(width, 800);
            var faults = await Page.EvaluateAsync<string[]>(FindLayoutFaults);
            Assert.True(faults.Length == 0, $"In {page} at {width} pixels:\n{string.Join('\n', faults)}");
        }

        Assert.Empty(await Axe.Findings(Page, page));
    }
}
