using Interview.Mocks.Designs;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews;

/// <summary>Four pairs book a week's interviews, and go through them on the app's pages.</summary>
[Trait("Category", "Slow")]
public sealed class PartnerWeekTests(AppWithPartners app) : IClassFixture<AppWithPartners>
{
    [Fact]
    public async Task Eight_people_meet_and_one_is_late_one_is_gone_and_one_is_reported()
    {
        app.Clock.Stop();
        var today = app.Today;
        var (ana, ben) = await Book("Ana", "Ben", today.AddDays(1));
        var (cy, dee) = await Book("Cy", "Dee", today.AddDays(3));
        var (eli, fay) = await Book("Eli", "Fay", today.AddDays(4));
        var (gus, hal) = await Book("Gus", "Hal", today.AddDays(5));

        await InterviewEachOther(ana, ben, today.AddDays(1));
        await FindFeedbackInPlan(ben, today.AddDays(2));
        await WaitForLatecomer(cy, dee, today.AddDays(3));
        await LoseInterviewer(eli, fay, today.AddDays(4));
        await Report(gus, hal, today.AddDays(5));
    }

    private static async Task StartClock(Partner interviewer, Partner candidate)
    {
        await interviewer.SendHeartbeat();
        await interviewer.Press("Start the clock");
        interviewer.AssertSees("Give them the task");
        await candidate.SendHeartbeat();
        candidate.AssertSees("Go ahead and ask me anything.");
    }

    private static async Task GiveFeedback(Partner interviewer, string words, string button)
    {
        await interviewer.Press("Finish for both");
        var strengths = interviewer.Page.QuerySelectorAll("[name=strong]").Take(2)
            .Select(choice => ("strong", choice.GetAttribute("value")!));
        var change = interviewer.Page.QuerySelectorAll("[name=change]")[^1].GetAttribute("value")!;
        await interviewer.Press(button, [("hire", "LeanYes"), .. strengths, ("change", change), ("words", words)]);
    }

    /// <summary>Books a match. The first partner invites the second, and therefore interviews first.</summary>
    private async Task<(Partner, Partner)> Book(string firstName, string secondName, DateOnly day)
    {
        var first = await Partner.SignIn(app, firstName);
        var second = await Partner.SignIn(app, secondName);
        var evening = Partner.GetEvening(day);
        await second.Press("Save my hours", evening);
        await second.Press("Find me a partner", evening);
        await first.Press("Save my hours", evening);
        await first.Press("Ask them", evening);
        await second.OpenMatch();
        Assert.DoesNotContain(firstName, second.ReadText(), StringComparison.Ordinal);
        await second.Press("Yes, I'm in");
        second.AssertSees($"{firstName} interviews first");
        return (first, second);
    }

    private async Task Meet(Partner interviewer, Partner candidate, DateOnly day)
    {
        app.PassTo(day, 18);
        await interviewer.Enter();
        await candidate.Enter();
        await StartClock(interviewer, candidate);
    }

    private async Task InterviewEachOther(Partner ana, Partner ben, DateOnly day)
    {
        app.PassTo(day, 15);
        await ana.OpenMatch();
        await ana.Press("Still good");
        await Meet(ana, ben, day);
        await GiveFeedback(ana, "Work out the numbers before you pick a length.", "Send, then it's your turn");
        await ben.SendHeartbeat();
        await ben.Press("Go to the next turn");
        await StartClock(ben, ana);
        await GiveFeedback(ben, "Ask more.", "Send");
        ben.AssertSees("I'd lean toward hiring you as a senior engineer.");
    }

    private async Task FindFeedbackInPlan(Partner ben, DateOnly day)
    {
        app.PassTo(day, 9);
        await app.Tick();
        await ben.Open("/");
        ben.AssertSees("Ana told you: “Work out the numbers before you pick a length.”");
    }

    private async Task WaitForLatecomer(Partner cy, Partner dee, DateOnly day)
    {
        app.PassTo(day, 18, minutes: 6);
        await dee.OpenMatch();
        await dee.Press("I'm running 5 minutes late");
        await cy.Enter();
        cy.AssertSees("I'm running 5 minutes late");
        cy.AssertSees("Start with the app");
        app.PassTo(day, 18, minutes: 7);
        await dee.Enter();
        await cy.SendHeartbeat();
        cy.AssertSees("You have 40 minutes.");
        await dee.SendHeartbeat();
        dee.AssertSees("Cy will start the clock.");
    }

    private async Task LoseInterviewer(Partner eli, Partner fay, DateOnly day)
    {
        await Meet(eli, fay, day);
        await fay.Press("Send", ("text", "Who are the users?"));
        await fay.Submit("form[data-paper=Notes]", ("text", "My Notes"));
        await fay.Submit("form[data-paper=Sizing]", ("text", "My Sizing"));
        await fay.Submit("form[data-paper=Board]", ("text", BoardWriter.Write(["My box"], answer: null)));
        await eli.Submit("#heard [data-mark=met]", ("mark", "met"));
        app.Pass(TimeSpan.FromMinutes(2));
        await fay.SendHeartbeat();
        fay.AssertSees("Eli got disconnected.");
        app.Pass(TimeSpan.FromMinutes(3));
        await fay.SendHeartbeat();
        fay.AssertSees("Your partner's gone.");
        await fay.Press("Continue step by step");
        await fay.Press("Ask", ("text", "Do links expire?"));
        fay.AssertSees("Links don't expire by default");
        await fay.Press("Finish now");
        fay.AssertSees("Correct on the first try.");
        Assert.All(["Who are the users?", "My Notes", "My Sizing", "My box", "Interviewer: met"], fay.AssertSees);
        Assert.NotNull(fay.Page.QuerySelector("voice-playback"));
    }

    private async Task Report(Partner gus, Partner hal, DateOnly day)
    {
        await Meet(gus, hal, day);
        await hal.Follow("Report");
        await hal.Press("Report Gus", ("reason", "Rude"));
        hal.AssertSees("Thanks for telling us");
        await gus.Follow("Leave");
        gus.AssertSees("Hal has left");

        var reader = await Partner.SignIn(app, "operator");
        await reader.Open("/operating/reports");
        reader.AssertSees("Gus: Rude or insulting");
        await reader.Press("Mark as read");
        reader.AssertSees("No unread reports.");
    }
}
