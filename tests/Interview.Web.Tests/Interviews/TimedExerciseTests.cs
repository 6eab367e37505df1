using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Questions.Tests;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;

namespace Interview.Web.Tests.Interviews;

public sealed class TimedExerciseTests(ExerciseApp app) : IClassFixture<ExerciseApp>
{
    private const string List = "/code";

    private readonly HttpClient _candidate = app.CreateClient();
    private readonly HttpClient _partner = app.CreateClient();

    [Fact]
    public async Task Alone_a_mock_leads_from_the_code_over_the_follow_up_to_a_report_with_each_attempt()
    {
        var room = await Start();
        Has(await _candidate.Page(List), $"a[href='{room}']", "In progress");
        Assert.NotNull((await _candidate.Page(room)).QuerySelector("live-clock[running]"));

        Has(await Run(room, CodeSamples.Broken), "#lines", "Attempt 1: Broken", "An update was lost.");
        Has(await Act(_candidate, room, "hint"), "#lines", "How many steps");
        Has(await Run(room, CodeSamples.Holds), "#lines", "Attempt 2: Holds");
        Has(await Act(_candidate, room, "next"), "#lines", "What if the lock is hot?");
        await Act(_candidate, room, "say", ("text", "I'd <shard> it."));
        var report = await Act(_candidate, room, "end");

        Has(report, "h1", "The code held at");
        Has(report, "main", "2 attempts, 1 hint.", "I'd <shard> it.", "I keep a counter for each thread.");
        Has(report, ".attempt-card[data-verdict=broken]", "No lock at all", "self.n += 1", "Ann", "line 6");
        Has(report, ".attempt-card[data-verdict=holds]", "with self.guard:");
        Has(await _candidate.Page(List), $"a[href='{room}/report']", "Solved");
        Has(await _candidate.Page("/progress"), "a[href='/code/counter']", "Solved");
    }

    [Fact]
    public async Task A_partner_sees_the_code_and_each_attempt_and_only_they_see_the_solution()
    {
        var room = await WithPartner();

        var own = await Run(room, CodeSamples.Broken);

        var theirs = await _partner.Page(room);
        Has(theirs, "#code", "self.n += 1");
        Has(theirs, "#lines", "Attempt 1: Broken");
        Has(theirs, "#exercise", "with self.guard:", "No lock at all", "What if the lock is hot?");
        Assert.All(
            ["self.guard", "No lock at all", "lock is hot"],
            secret => Assert.DoesNotContain(secret, own.DocumentElement.OuterHtml, StringComparison.Ordinal));
        using var early = await _candidate.GetAsync(
            new Uri($"{room}/report", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.EndsWith(room, early.Headers.Location!.OriginalString, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_candidate_runs_code_and_only_the_interviewer_moves_on()
    {
        var room = await WithPartner();

        using var run = await _partner.Post($"{room}/run", ("code", CodeSamples.Holds));
        using var next = await _candidate.Post($"{room}/act", ("act", "next"));

        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.Conflict), (run.StatusCode, next.StatusCode));
    }

    [Fact]
    public async Task The_candidate_gets_the_task_when_the_clock_starts()
    {
        var room = await Start(("partner", "candidate"));

        var link = (await _candidate.Page(List)).QuerySelector($"a[href='{room}']")!;

        Assert.All(
            [(await _candidate.Page(room)).Body!, link],
            part => Assert.DoesNotContain("Count", part.TextContent, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/code", "")]
    [InlineData("/code/counter", "counter")]
    public async Task The_list_offers_a_surprise_and_an_exercise_offers_itself(string address, string exercise)
    {
        var page = await _candidate.Page(address);

        Has(page, "button[popovertarget=timed][aria-haspopup]", "Take it timed");
        Assert.Equal(exercise, page.QuerySelector<IHtmlInputElement>("#timed [name=exercise]")!.Value);
    }

    [Theory]
    [InlineData("/code")]
    [InlineData("/code/counter")]
    public async Task A_past_time_is_refused_in_the_open_dialog_and_the_editor_keeps_its_code(string address)
    {
        var code = (await _candidate.Page(address)).QuerySelector("[name=code]")?.TextContent;

        using var refused = await _candidate.Submit(
            address, "#timed form", ("partner", "candidate"), ("minutes", "45"), ("when", "2001-01-01T18:00"));

        var page = await refused.Page();
        Has(page, "#timed[open] [role=alert]", "That time is in the past.");
        Assert.Equal(
            ["45", "candidate", "2001-01-01T18:00"],
            page.QuerySelectorAll("#timed [checked], #timed [name=when]").Select(field => field.GetAttribute("value")));
        Assert.Equal(code, page.QuerySelector("[name=code]")?.TextContent);
    }

    [Theory]
    [InlineData("say", " ", "Write your code first.")]
    [InlineData("say", CodeSamples.Broken, "That's the code of your last attempt. Change it first.")]
    [InlineData("next", CodeSamples.Holds, "This timed exercise doesn't accept any more attempts.")]
    [InlineData("end", CodeSamples.Holds, "This timed exercise doesn't accept any more attempts.")]
    public async Task Code_that_is_not_judged_is_told_why(string act, string code, string why)
    {
        var room = await Start();
        await Run(room, CodeSamples.Broken);
        await Act(_candidate, room, act, ("text", "Hm."));

        using var answer = await _candidate.Post($"{room}/run", ("code", code));

        Assert.Equal(why, await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_report_can_be_shared_and_the_two_can_swap_roles()
    {
        var room = await WithPartner();
        await Run(room, CodeSamples.Stuck);
        await Act(_partner, room, "end");

        using var shared = await _candidate.Submit($"{room}/report", "#share form", ("shared", "on"));
        using var swapped = await _partner.Submit($"{room}/report", "next-turn form");

        var link = (await _candidate.Page($"{room}/report")).QuerySelector("#report-address")!.GetAttribute("value")!;
        Has(await app.CreateClient().Page(new Uri(link).AbsolutePath), "main", "Attempt 1: Stuck", "waits for");
        Has(await _partner.Page(swapped.Target()!), "h1", "Timed exercise");
    }

    private static void Has(IHtmlDocument page, string part, params string[] texts) => Assert.All(
        texts, text => Assert.Contains(text, page.QuerySelector(part)?.TextContent, StringComparison.Ordinal));

    private static async Task<IHtmlDocument> Act(
        HttpClient browser, string room, string act, params (string Name, string Value)[] fields)
    {
        using var answer = await browser.Post($"{room}/act", [("act", act), .. fields]);
        return await browser.Page(answer.Target()!);
    }

    private async Task<string> Start(params (string Name, string Value)[] fields)
    {
        using var answer = await _candidate.Submit(List, "#timed form", fields);
        return answer.Target()!;
    }

    private async Task<string> WithPartner()
    {
        var room = await Start(("partner", "candidate"), ("exercise", "counter"));
        using var joined = await _partner.Submit(await _candidate.Invitation(room), "main form");
        await Act(_partner, room, "start");
        return room;
    }

    private async Task<IHtmlDocument> Run(string room, string code)
    {
        using var answer = await _candidate.Submit(room, "form#code", ("code", code));
        return await _candidate.Page(answer.Target()!);
    }
}
