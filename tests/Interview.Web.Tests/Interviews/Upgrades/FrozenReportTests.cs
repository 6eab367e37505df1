using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data;
using Interview.Mocks.Sessions;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Interview.Web.Tests.Interviews.Solo;

namespace Interview.Web.Tests.Interviews.Upgrades;

/// <summary>The mocks of earlier releases show each grade and each word after upgrade steps 10 and 11.</summary>
public sealed class FrozenReportTests(App app) : IClassFixture<App>
{
    private const string Reviewed = "format 6, reviewed";

    private readonly HttpClient _candidate = app.CreateClient();
    private readonly HttpClient _partner = app.CreateClient();

    public static TheoryData<string> Names => [.. OldMock.All.Select(mock => mock.Name)];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, MemberData(nameof(Names))]
    public async Task A_report_shows_its_candidate_what_it_showed_before(string name)
    {
        var mock = OldMock.Get(name);
        var session = mock.Load();
        var room = await Store(mock);

        await Upgrade();

        var report = await _candidate.Page($"{room}/report");
        var said = session.Events.Where(stored => stored.Kind == MockEventKind.Said).Select(stored => stored.Text);
        var notes = session.Papers.Where(paper => paper.Key != MockDocument.Board).Select(paper => paper.Value.Text);
        AssertShows(report, [.. mock.Shown, .. mock.Private, .. said, .. notes]);
        Assert.Equal(
            session.Papers.ContainsKey(MockDocument.Board), report.QuerySelector(".board-picture") is not null);
        var listed = (await _candidate.Page("/progress")).Read($".score-row[href='{room}/report']");
        Assert.EndsWith(mock.Progress ?? "Not scored", listed, StringComparison.Ordinal);
        Assert.Null((await _candidate.Page("/mock")).QuerySelector(".open"));
    }

    [Theory, MemberData(nameof(Names))]
    public async Task A_shared_link_shows_the_grades_but_not_what_only_the_candidate_saw(string name)
    {
        var mock = OldMock.Get(name);
        var room = await Store(mock);
        var key = $"{Guid.NewGuid():n}";
        await Update(room, $"share_key = '{key}'");

        await Upgrade();

        var report = await app.CreateClient().Page($"/mock/reports/{key}");
        AssertShows(report, mock.Shown);
        Assert.DoesNotContain(mock.Private, text => ReadText(report).Contains(Squeeze(text), StringComparison.Ordinal));
        Assert.Empty(report.QuerySelectorAll(".mock-report form"));
    }

    [Fact]
    public async Task A_partner_sees_the_grades_and_their_own_notes_which_the_candidate_does_not()
    {
        var mock = OldMock.Get("format 2, with a partner");
        var room = await Store(mock);
        await AddDocument(room, MockDocument.Private, new DocumentText("Too vague about caches.", Number: 99));

        await Upgrade();

        AssertShows(await _partner.Page($"{room}/report"), [.. mock.Shown, "Too vague about caches."]);
        Assert.DoesNotContain("vague", ReadText(await _candidate.Page($"{room}/report")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_frozen_mock_opens_its_report_takes_no_grade_and_can_be_deleted()
    {
        var room = await Store(OldMock.Get(Reviewed));
        await Upgrade();

        using var opened = await _candidate.GetAsync(new Uri(room, UriKind.Relative), Cancel);
        using var marked = await _candidate.SubmitEarlierForm($"{room}/report", "mark-2.0", ("mark", "met"));
        using var deleted = await _candidate.Submit($"{room}/report", "form:has([value=delete])");

        Assert.EndsWith($"{room}/report", opened.Headers.Location!.OriginalString, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.BadRequest, marked.StatusCode);
        await _candidate.Page($"{room}/report", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task An_upgrade_that_runs_again_adds_nothing()
    {
        await Store(OldMock.Get("format 6, with a critique"));
        await Store(OldMock.Get("format 7, in progress"));
        await Upgrade();
        var events = await app.Count("mock_events");

        await Upgrade();

        Assert.Equal(events, await app.Count("mock_events"));
    }

    [Fact]
    public async Task A_mock_that_cannot_be_read_is_kept_and_does_not_stop_the_others()
    {
        var broken = await Store(OldMock.Get(Reviewed) with { Added = ["Interviewer Reviewed verdict {"] });
        var room = await Store(OldMock.Get(Reviewed));

        await Upgrade();

        AssertShows(await _candidate.Page($"{room}/report"), "2 of 5 tests passed");
        AssertShows(await _candidate.Page($"{broken}/report"), "the server saves it in mysql");
    }

    [Fact]
    public async Task A_mock_in_steps_from_data_format_8_can_still_be_finished()
    {
        var room = await _candidate.StartMock();
        await app.Query(
            """
            UPDATE mock_events SET text = iif(kind = 'Started', '3', json_set(text, '$.hasDefend', json('true')))
            WHERE upper(session_id) = upper($id)
            """,
            ("$id", $"{StoredMocks.GetId(room)}"));

        await Upgrade();

        Assert.NotNull((await _candidate.Step(room, "end")).QuerySelector(".solo-report"));
    }

    [Fact]
    public async Task A_mock_whose_partner_left_in_data_format_8_can_still_be_continued()
    {
        string[] events =
        [
            "Interviewer Started 3", "Interviewer Stage 2", "Interviewer Remarked Talk: Your partner's gone.",
            "Candidate Said Are you there?",
        ];
        var room = await Store(new OldMock("partner left", Shown: []) { Added = events });

        await Upgrade();

        await _candidate.Act(room, "continue");
        Assert.Equal("Design", (await app.LoadSolo(room)).Current!.Section);
    }

    /// <summary>Compares without white space, which depends on the markup.</summary>
    private static void AssertShows(IHtmlDocument page, params string[] texts)
    {
        var shown = ReadText(page);
        Assert.DoesNotContain(texts, text => !shown.Contains(Squeeze(text), StringComparison.Ordinal));
    }

    private static string ReadText(IHtmlDocument page) => Squeeze(page.QuerySelector("main")!.TextContent);

    private static string Squeeze(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));

    private async Task Upgrade()
    {
        await app.Query("DELETE FROM applied_upgrades WHERE step IN (10, 11)");
        await app.Services.PrepareInterviewDatabase(Cancel);
    }

    /// <summary>Creates a room that hasn't started, fills it as the earlier release did, and returns its URL.</summary>
    private async Task<string> Store(OldMock mock)
    {
        var session = mock.Load();
        var room = await _candidate.StartMock(("partner", "candidate"));
        if (mock.HasPartner)
        {
            using var joined = await _partner.Submit(await _candidate.Invitation(room), "main form");
        }
        else
        {
            await Update(room, "invite_key = NULL");
        }

        await Update(room, $"mock = 'url-shortener', level = '{session.Level}', minutes = 45, last_change = 1000");

        // Sessions have had a snapshot since they've had a grading version.
        if (session.Events[0].Text.Length > 0)
        {
            await app.Query(
                """
                INSERT OR IGNORE INTO contents (hash, question_id, source, reader_version)
                VALUES ('format 6', 'url-shortener', $source, 1)
                """,
                ("$source", OldMock.Snapshot));
            await Update(room, "content_hash = 'format 6'");
        }

        foreach (var stored in session.Events)
        {
            await AddEvent(room, stored);
        }

        foreach (var (kind, document) in session.Papers)
        {
            await AddDocument(room, kind, document);
        }

        return room;
    }

    private Task<object?> AddEvent(string room, StoredMockEvent stored) => app.Query(
        """
        INSERT INTO mock_events (session_id, number, at, "by", kind, text)
        VALUES (upper($id), $number, $at, $by, $kind, $text)
        """,
        ("$id", $"{StoredMocks.GetId(room)}"),
        ("$number", stored.Number),
        ("$at", stored.At.ToUnixTimeMilliseconds()),
        ("$by", $"{stored.By}"),
        ("$kind", $"{stored.Kind}"),
        ("$text", stored.Text));

    private Task<object?> AddDocument(string room, MockDocument kind, DocumentText document) => app.Query(
        "INSERT INTO mock_papers (session_id, paper, text, number) VALUES (upper($id), $kind, $text, $number)",
        ("$id", $"{StoredMocks.GetId(room)}"),
        ("$kind", $"{kind}"),
        ("$text", document.Text),
        ("$number", document.Number));

    private Task<object?> Update(string room, string assignments) => app.Query(
        $"UPDATE mock_sessions SET {assignments} WHERE upper(id) = upper($id)", ("$id", $"{StoredMocks.GetId(room)}"));
}
