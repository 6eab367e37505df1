using Interview.Data;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Mocks;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

/// <summary>Input that looks like code or markup is treated as text in every field of every page.</summary>
public sealed class BadInputTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    /// <summary>The public pages, except the error page.</summary>
    private static IEnumerable<string> PagesOfAnybody => PublicPages.Addresses
        .Where(page => page != "/error")
        .DistinctBy(page => page.Split('?', '#')[0], StringComparer.Ordinal);

    [Fact]
    public async Task On_pages_without_an_account()
    {
        Visitor.ExpectNotFound();
        Visitor.ExpectStatus(422); // the text is no number, so as an offline answer it is refused
        var input = new BadInput(Page);
        var fields = 0;
        foreach (var address in PagesOfAnybody)
        {
            fields += await input.HasFields(address) ? await input.FillAll(address) : 0;
        }

        Assert.InRange(fields, 10, int.MaxValue);
    }

    [Fact]
    public async Task On_pages_of_an_account_and_its_team()
    {
        await new AccountPages(Page, App).Register();
        var input = new BadInput(Page);
        string[] pages = ["/account", "/account/email", "/account/authenticator", "/settings", "/teams?all=yes"];
        foreach (var address in pages)
        {
            await input.FillAll(address);
        }

        await Page.GotoAsync("/teams?all=yes");
        await Page.Locator("main .account-list a").First.ClickAsync();
        await Expect(Page.Locator(".team-tabs")).ToContainTextAsync(BadInput.Text);
        var team = new Uri(Page.Url).AbsolutePath;
        foreach (var part in new[] { "", "/items", "/items/new", "/members", "/integrations", "/log" })
        {
            await input.FillAll(team + part);
        }
    }

    [Fact]
    public async Task In_the_room_of_a_mock_interview()
    {
        var room = await RoomPage.Enter(Page);

        await room.Say.FillAsync(BadInput.Text);
        await room.Say.PressAsync("Enter");
        await Expect(room.Lines).ToContainTextAsync(BadInput.Text);
        await room.Notes.FillAsync(BadInput.Text);
        await Expect(room.NotesState).ToHaveTextAsync("Saved");
        await room.Board.FocusAsync();
        await room.AddBox(BadInput.Text);

        await new BadInput(Page).StaysText("room");
        await Page.ReloadAsync();
        await room.IsReady();
        await Expect(room.Notes).ToHaveValueAsync(BadInput.Text);
        await new BadInput(Page).StaysText("room, loaded again");
    }

    [Fact]
    public async Task Where_a_candidate_says_who_they_are()
    {
        await using var services = Services();
        var team = await HiringTeam.Create(services, TeamSetup.Terms, "replication/quorum-overlap");

        var fields = await new BadInput(Page).FillAll($"/assess/{await team.OpenToAll(most: 3)}");

        Assert.InRange(fields, 2, int.MaxValue);
    }

    [Fact]
    public async Task Where_a_team_edits_a_set_an_assessment_and_a_question()
    {
        await using var services = Services();
        var team = await HiringTeam.Create(services, TeamSetup.Terms, "replication/quorum-overlap");
        await new AccountPages(Page, App) { Email = team.Email }.SignIn(HiringTeam.Password);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Account");
        await Page.GotoAsync($"{team.Address}/items/new?tab=markdown");
        await Page.UntilReady();
        await Page.GetByLabel("Question, in Markdown").FillAsync("Which one?\n- [x] Raft\n- [ ] FTP");
        await Press("Add 1 question");
        var question = (await Page.GetByLabel("Open: Which one?").GetAttributeAsync("href"))!;
        var assessment = $"{team.Address}/assessments/{team.Assessment}";
        string[] pages =
        [
            question,
            $"{question}/edit",
            $"{team.Address}/sets/{team.Set}",
            $"{team.Address}/assessments/new?set={team.Set}&version=1",
            $"{assessment}/terms",
            $"{assessment}/invite",
        ];

        var input = new BadInput(Page);
        foreach (var address in pages)
        {
            Assert.True(await input.FillAll(address) > 0, $"{address} has no field.");
        }
    }

    [Fact]
    public async Task Where_a_learner_edits_their_own_question()
    {
        await Page.GotoAsync("/questions/import");
        await Page.GetByLabel("File").SetInputFilesAsync(QuestionFile.WithPicture);
        await Press("Add to my questions");
        await Page.GetByRole(AriaRole.Link, new() { Name = "Lease" }).First.ClickAsync();
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Lease");
        var question = new Uri(Page.Url).AbsolutePath;
        var input = new BadInput(Page);

        Assert.InRange(await input.FillAll($"{question}/edit"), 2, int.MaxValue);

        await Page.GotoAsync($"{question}/edit");
        await Press("Discard draft");
        await Expect(Page.GetByLabel("Title")).ToHaveValueAsync("Lease");
        await Page.GetByLabel("Title").FillAsync(BadInput.Text);
        await Press("Save");
        await Expect(Page.Locator("h1")).ToContainTextAsync("<script>ran=1</script>");
        await input.FillAll(question);
    }

    private Task Press(string button) =>
        Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private ServiceProvider Services() => new ServiceCollection()
        .AddLogging()
        .AddSingleton(TimeProvider.System)
        .AddSingleton(Repository.Bank)
        .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={App.Database.File}"))
        .BuildServiceProvider();
}
