using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Mocks;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Interview.Web.Tests.Library;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Report;

/// <summary>What people see after a mock interview: each of its four stages has one point.</summary>
public sealed class MockReportTests(DesignTests.DesignedApp app) : IClassFixture<DesignTests.DesignedApp>
{
    private static readonly string[] Stages = ["clarify", "answer", "follow-ups", "what-if"];

    private readonly HttpClient _candidate = app.CreateClient();
    private readonly HttpClient _partner = app.CreateClient();

    private MockSessions Sessions => app.Services.GetRequiredService<MockSessions>();

    private MockDocuments Documents => app.Services.GetRequiredService<MockDocuments>();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_candidate_whose_partner_left_grades_their_own_interview()
    {
        var id = await StartWithoutPartner();
        var report = Address(id);
        Assert.Equal("Not graded yet", Headline(await _candidate.Page(report)));

        foreach (var stage in Stages)
        {
            using var answer = await Mark(_candidate, report, stage, stage == "answer" ? "missed" : "met");
            Assert.EndsWith($"{report}#{stage}", answer.Headers.Location!.OriginalString, StringComparison.Ordinal);
        }

        var page = await _candidate.Page(report);
        Assert.Equal("3 of 4 points, self-assessed", Headline(page));
        Assert.Equal("Weakest: Explain (0 of 1).", page.QuerySelector(".report-head .lead")!.TextContent);
        Assert.Equal("Practice these topics", page.QuerySelector(".next form button")!.TextContent);
        Assert.NotNull(page.QuerySelector(".next a[href^='/scenarios/quorum?n=3&w=1&r=1']"));
    }

    [Fact]
    public async Task A_mark_can_be_taken_back_and_belongs_to_a_point_of_the_rubric()
    {
        var report = Address(await StartWithoutPartner());
        using var met = await Mark(_candidate, report, "clarify", "met");
        using var open = await Mark(_candidate, report, "clarify", "open");
        Assert.Equal("Not graded yet", Headline(await _candidate.Page(report)));

        foreach (var (point, mark) in new[] { ("0.1", "met"), ("4.0", "met"), ("", "met"), ("0.0", "perfect") })
        {
            using var refused = await _candidate.SubmitEarlierForm(report, $"mark-{point}", ("mark", mark));
            Assert.NotNull((await refused.Page()).QuerySelector("[role=alert]"));
        }

        Assert.Equal("Not graded yet", Headline(await _candidate.Page(report)));
    }

    [Fact]
    public async Task The_partners_mark_counts_and_is_told_at_the_end()
    {
        var id = await Start("candidate");
        var report = Address(id);
        var key = (string)(await Find(id, "invite_key"))!;
        var invitation = await _partner.Page($"/mock/room/{key}");
        Assert.Equal("Your role Interviewer", invitation.QuerySelector("main .line")!.TextContent);
        using var joined = await _partner.Submit($"/mock/room/{key}", "main form");
        var interviewer = await Person(id, "interviewer_id");
        await Note(interviewer, id, new MockStarted());
        using var other = await Mark(_partner, report, "clarify", "missed");

        await Note(interviewer, id, new MockEnded(MockRole.Interviewer));
        using var own = await Mark(_candidate, report, "clarify", "met");

        var page = await _candidate.Page(report);
        Assert.Equal("0 of 4 points", Headline(page));
        Assert.Equal("Interviewer: missed", page.QuerySelector("#clarify .mark")!.TextContent);
        Assert.Equal("true", page.QuerySelector("#clarify [data-mark=met]")!.GetAttribute("aria-pressed"));
        var seen = await _partner.Page(report);
        Assert.Equal("Candidate: met", seen.QuerySelector("#clarify .mark")!.TextContent);
        Assert.Null(seen.QuerySelector("#share"));
    }

    [Fact]
    public async Task A_critique_of_a_mock_with_a_partner_stays_text_and_only_the_candidate_sees_it()
    {
        var id = await Start("candidate");
        var room = $"/mock/sessions/{id}";
        using var joined = await _partner.Submit(await _candidate.Invitation(room), "main form");
        await Note(await Person(id, "interviewer_id"), id, new MockStarted());
        await app.AddEvents(room, [new MessageSent(MockRole.Candidate, "How many replicas?")]);
        await Note(await Person(id, "interviewer_id"), id, new MockEnded(MockRole.Interviewer));
        var prompt = (await _candidate.Page(Address(id))).QuerySelector("#assistant-prompt")!.TextContent;

        using var copied = await _candidate.Submit(Address(id), "#assistant form", ("value", prompt));
        using var saved = await _candidate.Submit(Address(id), "#assistant form", ("value", "<b>Staff: yes</b>"));

        Assert.Contains("Me: How many replicas?", prompt, StringComparison.Ordinal);
        var refusal = await copied.Page();
        Assert.NotNull(refusal.QuerySelector("#assistant [open] .callout"));
        Assert.Equal(prompt, refusal.QuerySelector("#assistant-reply")!.TextContent);
        Assert.Equal("<b>Staff: yes</b>", (await _candidate.Page(Address(id))).Read(".critique .reply"));
        Assert.Null((await _partner.Page(Address(id))).QuerySelector("#assistant, .critique"));
    }

    [Fact]
    public async Task A_stranger_neither_sees_nor_marks_an_interview()
    {
        var report = Address(await StartWithoutPartner());
        var stranger = app.CreateClient();
        await stranger.Page(report, HttpStatusCode.NotFound);

        await Start("", stranger);
        foreach (var form in new[] { "mark-0.0", "share", "review", "swap", "delete" })
        {
            using var refused =
                await stranger.SubmitEarlierForm(report, form, ("mark", "met"), ("shared", "on"), ("value", "Weak"));
            Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        }

        var page = await _candidate.Page(report);
        Assert.Equal("Not graded yet", Headline(page));
        Assert.Null(page.QuerySelector("#report-address, .critique"));
    }

    [Fact]
    public async Task A_link_shows_the_report_to_anyone_until_it_is_withdrawn()
    {
        var report = Address(await StartWithoutPartner());
        using var marked = await Mark(_candidate, report, "clarify", "met");
        using var shared = await _candidate.Submit(report, "#share form", ("shared", "on"));
        Assert.EndsWith($"{report}#share", shared.Headers.Location!.OriginalString, StringComparison.Ordinal);
        var link = (await _candidate.Page(report)).QuerySelector("#report-address")!.GetAttribute("value")!;
        var address = new Uri(link).AbsolutePath;
        var stranger = app.CreateClient();

        var page = await stranger.Page(address);

        Assert.Equal("1 of 1 graded points, self-assessed", Headline(page));
        Assert.Equal("noindex", page.QuerySelector("head meta[name=robots]")!.GetAttribute("content"));
        Assert.Empty(page.QuerySelectorAll(".mock-report form, #share"));
        using var withdrawn = await _candidate.Submit(report, "#share form", ("shared", "off"));
        await stranger.Page(address, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_candidate_deletes_an_interview()
    {
        var id = await Start("");
        var report = Address(id);
        using var ended = await _candidate.Submit($"/mock/sessions/{id}", "form.question", ("act", "end"));

        using var answer = await _candidate.Submit(report, "form:has([value=delete])");

        Assert.Equal("/mock", answer.Target());
        await _candidate.Page(report, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task What_people_wrote_stays_text_and_suggests_points()
    {
        const string Notes = "<b>I ask how many replicas there are</b>";
        const string Label = "<img src=x>";
        const string Estimate = "writes = 6M / day";
        var id = await StartWithoutPartner();
        var person = await Person(id, "candidate_id");
        await Documents.Write(person, id, MockDocument.Notes, Notes, basedOn: null, Cancel);
        await Documents.Write(person, id, MockDocument.Sizing, Estimate, basedOn: null, Cancel);
        await Documents.Write(
            person,
            id,
            MockDocument.Board,
            $$"""{"boxes":[{"id":"b1","x":0,"y":0,"w":220,"h":66,"text":"{{Label}}"}],"texts":[],"arrows":[]}""",
            basedOn: null,
            Cancel);

        var page = await _candidate.Page(Address(id));

        Assert.Equal(Notes, page.QuerySelector(".paper .notes")!.TextContent.Trim());
        Assert.Equal(Estimate, page.QuerySelector(".paper sizing-sheet .typed")!.TextContent);
        Assert.Equal(Label, page.QuerySelector(".board-picture .box text")!.TextContent);
        Assert.Empty(page.QuerySelectorAll(".paper b, main img"));
        var found = page.QuerySelector("#clarify .found")!.TextContent;
        Assert.Contains($"“{Notes}”", found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Mocks_lists_what_is_open_and_Progress_how_the_others_went()
    {
        var (first, second) = (await StartWithoutPartner(), await Start(""));
        using var marked = await Mark(_candidate, Address(first), "clarify", "met");
        await Note(await Person(first, "candidate_id"), first, new MockEnded(MockRole.Interviewer));

        var page = await _candidate.Page("/mock");

        var button = page.QuerySelector("main .primary")!;
        Assert.Equal($"/mock/sessions/{second}", button.GetAttribute("href"));
        var over = (await _candidate.Page("/progress")).QuerySelector($".score-row[href='{Address(first)}']")!;
        Assert.Contains("1 of 1 graded points", over.TextContent, StringComparison.Ordinal);
        Assert.Empty((await _partner.Page("/mock")).QuerySelectorAll(".open"));
        Assert.Empty((await _partner.Page("/progress")).QuerySelectorAll(".score-row"));
    }

    private static string Address(Guid id) => $"/mock/sessions/{id}/report";

    private static string Headline(IHtmlDocument page) => page.QuerySelector("h1")!.TextContent;

    private static Task<HttpResponseMessage> Mark(HttpClient browser, string report, string stage, string mark) =>
        browser.Submit(report, $"#{stage} .point form", ("mark", mark));

    /// <summary>Starts an interview, either solo or in the given role.</summary>
    private async Task<Guid> Start(string role, HttpClient? browser = null)
    {
        using var answer = await (browser ?? _candidate).Submit(
            "/mock/lost-read", "main form.mock-setup", ("partner", role));
        return Guid.Parse(answer.Target()!.Split('/')[^1]);
    }

    private async Task<Guid> StartWithoutPartner() =>
        StoredMocks.GetId(await app.StartConversation(_candidate, "lost-read"));

    private async Task Note(Guid person, Guid id, MockEvent next) =>
        (await Sessions.Add(person, id, _ => [next], Cancel)).Succeeded();

    private async Task<Guid> Person(Guid id, string seat) => Guid.Parse((string)(await Find(id, seat))!);

    private Task<object?> Find(Guid id, string column) => app.Query(
        $"SELECT {column} FROM mock_sessions WHERE upper(id) = $id", ("$id", id.ToString().ToUpperInvariant()));
}
