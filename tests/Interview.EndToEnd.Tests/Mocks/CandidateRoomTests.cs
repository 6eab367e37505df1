using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>Tests the candidate's side of a session with a partner.</summary>
public sealed class CandidateRoomTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_room_loads_again_when_its_sign_in_has_to_be_renewed()
    {
        var room = new RoomPage(Page);
        using var partner = await room.MeetInterviewer();
        await room.IsReady();
        Visitor.ExpectStatus(401);
        await Page.RouteAsync(
            url => url.Contains("?after=", StringComparison.Ordinal),
            route => route.FulfillAsync(new() { Status = 401 }));

        await partner.Act("stage", ("stage", "1"));

        await Expect(room.Stage).ToHaveTextAsync("Estimate");
    }

    [Fact]
    public async Task The_sizing_sheet_shows_the_result_of_each_line_as_it_is_typed()
    {
        var room = new RoomPage(Page);
        using var partner = await room.MeetInterviewer();
        await partner.Act("stage", ("stage", "1"));
        await Expect(room.Stage).ToHaveTextAsync("Estimate");
        var results = Page.Locator("sizing-sheet .results span");

        await room.Sizing.PressSequentiallyAsync("writes = 6M / day\n\nreads = writes * 60");
        await Expect(results).ToHaveTextAsync(["69/s", "4.2K/s"]);
        await room.Sizing.FillAsync("writes = 12M / day\n\nreads = writes * 60");

        await Expect(results).ToHaveTextAsync(["139/s", "8.3K/s"]);
    }

    [Fact]
    public async Task Notes_and_half_a_question_stay_apart_when_the_next_stage_begins()
    {
        var room = new RoomPage(Page);
        using var partner = await room.MeetInterviewer();
        await room.Notes.FillAsync("Ten at once.");
        await room.Say.FillAsync("How many clients?");
        await room.Say.PressAsync("Enter");
        await Expect(room.Lines).ToContainTextAsync("How many clients?");
        await room.Say.FillAsync("And what if");

        await partner.Act("stage", ("stage", "1"));
        await Expect(room.Stage).ToHaveTextAsync("Estimate");
        await Page.ReloadAsync();

        await Expect(room.Notes).ToHaveValueAsync("Ten at once.");
        await Expect(room.Say).ToHaveValueAsync("And what if");
        Assert.True((await room.Sizing.BoundingBoxAsync())!.Width > 2 * (await room.Board.BoundingBoxAsync())!.Width);
        await partner.Act("stage", ("stage", "2"));
        await Expect(room.Stage).ToHaveTextAsync("Design");
        Assert.True((await room.Board.BoundingBoxAsync())!.Width > 2 * (await room.Sizing.BoundingBoxAsync())!.Width);
    }

    [Fact]
    public async Task Notes_of_20000_words_can_be_written_on()
    {
        var room = await RoomPage.Enter(Page);
        var words = string.Join(' ', Enumerable.Repeat("shard", 20_000));
        await room.Notes.FillAsync(words);
        await Expect(room.NotesState).ToHaveTextAsync("Saved");

        await room.Notes.PressAsync("Control+End");
        await Page.Keyboard.TypeAsync("!");

        await Expect(room.Notes).ToHaveValueAsync($"{words}!");
        await Expect(room.NotesState).ToHaveTextAsync("Saved");
        await Page.ReloadAsync();
        await Expect(room.Notes).ToHaveValueAsync($"{words}!");
    }

    [Fact]
    public async Task A_phone_shows_one_part_at_a_time_and_scrolls_nothing_sideways()
    {
        const int Width = 390;
        await Page.SetViewportSizeAsync(Width, 844);
        var room = new RoomPage(Page);
        using var partner = await room.MeetInterviewer();
        foreach (var (name, part) in new[] { ("Whiteboard", room.Board), ("Notes", room.Notes), ("Talk", room.Say) })
        {
            await room.Button(name).ClickAsync();
            await Expect(part).ToBeVisibleAsync();
            Assert.Equal(Width, await Page.EvaluateAsync<int>("document.scrollingElement.scrollWidth"));
        }

        await partner.Act("stage", ("stage", "1"));
        await Expect(room.Stage).ToHaveTextAsync("Estimate");
        await Expect(room.Sizing).ToBeVisibleAsync();
        await Expect(Page.Locator(".latest")).ToContainTextAsync("How big is it?");
    }
}
