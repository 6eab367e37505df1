using Interview.Mocks.Conversation;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>What a candidate can do in a session whose matched partner has left.</summary>
[Collection(nameof(SharedApp))]
public sealed class PartnerLeftTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task The_mock_continues_in_steps_from_its_stage_and_keeps_what_was_said()
    {
        var room = await app.StartConversation(_browser);
        await _browser.Act(room, "say", ("text", "Do limits differ by plan?"));
        await app.AddEvents(room, MockAgenda.BeginStage(2));

        await _browser.Act(room, "continue");

        Assert.Equal("Design", (await app.LoadSolo(room)).Current!.Section);
        var report = await _browser.Step(room, "end");
        Assert.Contains("Do limits differ by plan?", report.Read(".conversation"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_mock_with_unreadable_events_opens_and_its_download_keeps_them()
    {
        var room = await app.StartConversation(_browser);
        string[] kinds = ["Stage", "Answered", "Claimed", "Swapped", "Judged", "Reviewed", "Planned", "Step"];
        foreach (var (index, kind) in kinds.Index())
        {
            await app.Query(
                """
                INSERT INTO mock_events (session_id, number, at, "by", kind, text)
                SELECT session_id, $number, at, "by", $kind, 'garbled-' || $kind FROM mock_events
                WHERE upper(session_id) = upper($id) AND number = 1
                """,
                ("$id", $"{StoredMocks.GetId(room)}"),
                ("$number", 1000 + index),
                ("$kind", kind));
        }

        await _browser.Act(room, "say", ("text", "Do limits differ by plan?"));
        await _browser.Act(room, "continue");
        var report = await _browser.Step(room, "end");
        var download = await _browser.GetStringAsync(
            new Uri("/account/data.json", UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Contains("Do limits differ by plan?", report.Read(".conversation"), StringComparison.Ordinal);
        Assert.All(kinds, kind => Assert.Contains($"garbled-{kind}", download, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_mock_that_has_reached_a_drill_can_only_be_finished()
    {
        var room = await app.StartConversation(_browser);
        await app.AddEvents(room, [MockAgenda.Ask(4, 0)]);

        var page = await _browser.Act(room, "continue");

        Assert.Null(page.QuerySelector("#moves [value=continue]"));
        Assert.NotNull(page.QuerySelector("#moves [value=end]"));
    }
}
