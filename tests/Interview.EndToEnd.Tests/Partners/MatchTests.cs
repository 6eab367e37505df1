using Interview.EndToEnd.Tests.Browser;
using Interview.Web.Tests.Hosting;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Partners;

/// <summary>The scripts of partners' pages. The app runs in this process, so its clock can be moved.</summary>
public sealed class MatchTests(Chromium chromium, AppWithPartners app) : IClassFixture<AppWithPartners>
{
    private readonly List<Member> _members = [];

    [Fact]
    public async Task Two_people_book_a_time_and_interview_each_other()
    {
        var day = app.Today.AddDays(1);
        var (ana, ben) = await Book("Ana", "Ben", day);

        await InterviewEachOther(ana, ben, day);

        await AssertNoFindings();
    }

    [Fact]
    public async Task Someone_who_waits_in_line_starts_with_the_app_and_switches_to_a_partner()
    {
        var (ivy, jo) = (await Join("Ivy"), await Join("Jo"));
        await ivy.Press("Look for someone now");
        await ivy.CheckAccessibility("line");
        app.Pass(TimeSpan.FromMinutes(3));
        await Expect(ivy.Heading).ToHaveTextAsync("What do you need to know?");
        await jo.Page.GotoAsync("/partners/now", new() { WaitUntil = WaitUntilState.Commit });
        await Expect(jo.Heading).ToHaveTextAsync("A senior engineer is waiting");
        await ivy.SendHeartbeatsUntil("A partner is here.");
        await ivy.Page.GetByText("See the match").ClickAsync();
        await ivy.Press("Only 2 × 25 min");
        await jo.Press("Start now");
        await ivy.Page.WaitForURLAsync("**/mock/sessions/*");
        await Expect(jo.Page.Locator("#moves")).ToContainTextAsync("25 minutes");
        await Expect(jo.Page.GetByText("Join the call")).ToHaveAttributeAsync(
            "href", (await ivy.Page.GetByText("Join the call").GetAttributeAsync("href"))!);
        await jo.CheckAccessibility("now");
        await AssertNoFindings();
    }

    private async Task AssertNoFindings()
    {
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
        await interviewer.Room.Button("Finish").ClickAsync();
        await interviewer.Press("Finish for both");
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
    private async Task<(Member, Member)> Book(string first, string second, DateOnly day)
    {
        var (one, other) = (await Join(first), await Join(second));
        await other.Mark(day);
        await other.Press("Find me a partner");
        await one.Mark(day);
        await one.CheckAccessibility("week");
        await one.Press("Ask them");
        await other.OpenMatch();
        await Expect(other.Page.Locator("main")).Not.ToContainTextAsync(first);
        await other.CheckAccessibility("asked");
        await other.Press("Yes, I'm in");
        await Expect(other.Page.Locator("main")).ToContainTextAsync($"{first} interviews first");
        await other.CheckAccessibility("matched");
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
        await ana.CheckAccessibility("lobby");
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
        await ana.CheckAccessibility("script");
        await Say(ana);
        await GiveFeedback(ana, "Work out the numbers before you pick a length.");
        await ana.CheckAccessibility("form");
        await ana.Press("Send, then it's your turn");
        await ben.Press("Go to the next turn");
        await ben.Room.IsReady();
        await StartClock(ben, ana);
        await GiveFeedback(ben, "Ask more.");
        await ben.Press("Send");
        await Expect(ben.Page.Locator(".letter"))
            .ToContainTextAsync("I'd lean toward hiring you as a senior engineer.");
        await ben.CheckAccessibility("feedback");
        await Rest(ana, ben);
    }
}
