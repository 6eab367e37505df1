using Interview.EndToEnd.Tests.Browser;
using Interview.Web.Tests.Hosting;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Partners;

/// <summary>Ten people go through a week. The app runs in this process, so its clock can be moved.</summary>
public sealed class WeekTests(Chromium chromium, AppWithPartners app) : IClassFixture<AppWithPartners>
{
    private readonly List<Member> _members = [];

    [Fact]
    public async Task Ten_people_meet_and_one_is_late_one_is_gone_and_one_is_reported()
    {
        var today = app.Today;
        var (ana, ben) = await Book("Ana", "Ben", today.AddDays(1), isPictured: true);
        var (cy, dee) = await Book("Cy", "Dee", today.AddDays(3));
        var (eli, fay) = await Book("Eli", "Fay", today.AddDays(4));
        var (gus, hal) = await Book("Gus", "Hal", today.AddDays(5));

        await InterviewEachOther(ana, ben, today.AddDays(1));
        await FindFeedbackInPlan(ben, today.AddDays(2));
        await WaitForLatecomer(cy, dee, today.AddDays(3));
        await LoseInterviewer(eli, fay, today.AddDays(4));
        await Report(gus, hal, today.AddDays(5));
        await MeetInLine(await Join("Ivy"), await Join("Jo"), today.AddDays(7));

        await Task.WhenAll(_members.Select(member => member.Visitor.Context.CloseAsync()));
        var faults = _members.SelectMany(member => member.Findings.Concat(member.Visitor.Errors)).ToList();
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    private static async Task StartClock(Member interviewer, Member candidate)
    {
        await interviewer.Room.Button("Start the clock").ClickAsync();
        await Expect(interviewer.Page.Locator("#next")).ToContainTextAsync("Give them the task");
        await Expect(candidate.Room.Lines).ToContainTextAsync("Go ahead and ask me anything.");
    }

    /// <summary>Says the next sentence by keyboard, and waits for the one after it.</summary>
    private static async Task Say(Member interviewer)
    {
        var sentence = interviewer.Page.Locator("#next h2");
        var said = await sentence.InnerTextAsync();
        await sentence.ClickAsync();
        await interviewer.Page.Keyboard.PressAsync("Enter");
        await Expect(sentence).Not.ToHaveTextAsync(said);
    }

    private static async Task GiveFeedback(Member interviewer, string words)
    {
        await interviewer.Press("Finish");
        await interviewer.Page.GetByLabel("Lean yes").CheckAsync();
        await interviewer.Page.Locator("[name=strong]").Nth(0).CheckAsync();
        await interviewer.Page.Locator("[name=strong]").Nth(1).CheckAsync();
        await interviewer.Page.Locator("[name=change]").Last.CheckAsync();
        await interviewer.Page.GetByLabel("In your own words").FillAsync(words);
        await Expect(interviewer.Page.Locator("feedback-letter")).ToContainTextAsync(words);
    }

    private async Task<Member> Join(string name)
    {
        _members.Add(await Member.SignIn(chromium.Browser, app, name));
        return _members[^1];
    }

    /// <summary>Books a match. The first member invites the second, and therefore interviews first.</summary>
    private async Task<(Member, Member)> Book(string first, string second, DateOnly day, bool isPictured = false)
    {
        var (one, other) = (await Join(first), await Join(second));
        await other.Mark(day);
        await other.Press("Find me a partner");
        await one.Mark(day);
        await (isPictured ? one.Picture("week") : Task.CompletedTask);
        await one.Press("Ask them");
        await other.OpenMatch();
        await Expect(other.Page.Locator("main")).Not.ToContainTextAsync(first);
        await (isPictured ? other.Picture("asked") : Task.CompletedTask);
        await other.Press("Yes, I'm in");
        await Expect(other.Page.Locator("main")).ToContainTextAsync($"{first} interviews first");
        await (isPictured ? other.Picture("matched") : Task.CompletedTask);
        await Rest(one, other);
        return (one, other);
    }

    /// <summary>Closes their pages, so that those don't act while the clock jumps.</summary>
    private static async Task Rest(params Member[] members) =>
        await Task.WhenAll(members.Select(member => member.Page.GotoAsync("about:blank")));

    private async Task InterviewEachOther(Member ana, Member ben, DateOnly day)
    {
        app.PassTo(day, 15);
        await ana.OpenMatch();
        await ana.Press("Still good");
        await Rest(ana);
        app.PassTo(day, 18);
        await ana.Enter();
        await ana.Picture("lobby");
        await ben.Enter();
        await ben.Room.Say.FillAsync("Hi, Ana");
        await ben.Page.Keyboard.PressAsync("Enter");
        await Expect(ana.Room.Lines).ToContainTextAsync("Hi, Ana");
        await StartClock(ana, ben);
        await ana.Page.GetByLabel("Did they ask you something?").FillAsync("alias");
        await Expect(ana.Page.Locator("[data-found]").Last).ToContainTextAsync("First come, first served.");
        await ben.Room.Notes.FillAsync("Aliases are first come, first served");
        await Say(ana);
        await ana.Page.Keyboard.PressAsync("1");
        await Expect(ana.Page.Locator("#heard h3")).ToContainTextAsync("1 of 3");
        await ana.Picture("script");
        await Say(ana);
        await GiveFeedback(ana, "Work out the numbers before you pick a length.");
        await ana.Picture("form");
        await ana.Press("Send, then it's your turn");
        await ben.Press("Go to the second round");
        await ben.Room.IsReady();
        await StartClock(ben, ana);
        await GiveFeedback(ben, "Ask more.");
        await ben.Press("Send");
        await Expect(ben.Page.Locator(".letter"))
            .ToContainTextAsync("I'd lean toward hiring you as a senior engineer.");
        await ben.Picture("feedback");
        await Rest(ana, ben);
    }

    private async Task FindFeedbackInPlan(Member ben, DateOnly day)
    {
        app.PassTo(day, 9);
        await app.Tick();
        await ben.Page.GotoAsync("/");
        await Expect(ben.Page.Locator(".day"))
            .ToContainTextAsync("Ana told you: “Work out the numbers before you pick a length.”");
        await ben.Picture("plan");
    }

    private async Task WaitForLatecomer(Member cy, Member dee, DateOnly day)
    {
        app.PassTo(day, 18, minutes: 6);
        await dee.OpenMatch();
        await dee.Press("I'm running 5 minutes late");
        await cy.Enter();
        await Expect(cy.Page.Locator("#partner")).ToContainTextAsync("I'm running 5 minutes late");
        await Expect(cy.Room.Button("Start with the app")).ToBeVisibleAsync();
        await cy.Picture("late");
        app.PassTo(day, 18, minutes: 7);
        await dee.Enter();
        await cy.SendHeartbeatsUntil("You have 40 minutes.");
        await dee.SendHeartbeatsUntil("Cy will start the clock.");
        await dee.Picture("latecomer");
        await Rest(cy, dee);
    }

    private async Task LoseInterviewer(Member eli, Member fay, DateOnly day)
    {
        app.PassTo(day, 18);
        await eli.Enter();
        await fay.Enter();
        await StartClock(eli, fay);
        await fay.Room.Board.FocusAsync();
        await fay.Room.AddBox("Gateway");
        await Expect(eli.Page.Locator("#Board g[role=img]")).ToHaveAttributeAsync("aria-label", "Gateway, box");
        await eli.Picture("board");
        await Rest(eli);
        app.Pass(TimeSpan.FromMinutes(2));
        await fay.SendHeartbeatsUntil("Eli got disconnected.");
        await fay.Picture("gone");
        app.Pass(TimeSpan.FromMinutes(3));
        await fay.SendHeartbeatsUntil("I'll take it from here.");
        await fay.Room.Say.FillAsync("Do links expire?");
        await fay.Page.Keyboard.PressAsync("Enter");
        await Expect(fay.Room.Lines).ToContainTextAsync("Links don't expire by default");
        await Expect(fay.Page.Locator("white-board")).ToContainTextAsync("Gateway");
        await fay.Picture("takeover");
        await Rest(fay);
    }

    private async Task Report(Member gus, Member hal, DateOnly day)
    {
        app.PassTo(day, 18);
        await gus.Enter();
        await hal.Enter();
        await StartClock(gus, hal);
        gus.Visitor.ExpectNotFound(); // that's how his room learns that it's gone
        await hal.Press("Report");
        await hal.Page.GetByLabel("Rude or insulting").CheckAsync();
        await hal.Picture("report");
        await hal.Press("Report Gus");
        await Expect(hal.Heading).ToHaveTextAsync("Thanks for telling us");
        await Expect(gus.Heading).ToHaveTextAsync("Hal has left");
        await gus.Picture("reported");
        await Rest(gus, hal);

        var reader = await Join("operator");
        await reader.Page.GotoAsync("/operating/reports");
        await Expect(reader.Page.Locator("td").First).ToContainTextAsync("Gus: Rude or insulting");
        await reader.Picture("reports");
        await reader.Press("Mark as read");
        await Expect(reader.Page.GetByText("No unread reports.")).ToBeVisibleAsync();
    }

    private async Task MeetInLine(Member ivy, Member jo, DateOnly day)
    {
        app.PassTo(day, 18);
        await ivy.Press("Look for someone now");
        await ivy.Picture("line");
        app.Pass(TimeSpan.FromMinutes(3));
        await Expect(ivy.Room.Lines).ToContainTextAsync("We have 45 minutes.");
        await jo.Page.GotoAsync("/partners/now", new() { WaitUntil = WaitUntilState.Commit });
        await Expect(jo.Heading).ToHaveTextAsync("A senior engineer is waiting");
        await ivy.SendHeartbeatsUntil("A partner is here.");
        await ivy.Press("See the match");
        await ivy.Press("Only 2 × 25 min");
        await jo.Press("Start now");
        await ivy.Page.WaitForURLAsync("**/mock/sessions/*");
        await Expect(jo.Page.Locator("#moves")).ToContainTextAsync("25 minutes");
        await Expect(jo.Page.GetByText("Join the call")).ToHaveAttributeAsync(
            "href", (await ivy.Page.GetByText("Join the call").GetAttributeAsync("href"))!);
        await jo.Picture("now");
    }
}
