using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>Tests a round with the app as the interviewer.</summary>
public sealed class AloneTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private static readonly string[] Stages = ["sizing", "high-level design", "deep dive", "what if"];

    [Fact]
    public async Task Notes_and_half_a_question_stay_apart_when_the_next_stage_begins()
    {
        var room = await RoomPage.Enter(Page);
        await room.Notes.FillAsync("Ten at once.");
        await room.Say.FillAsync("How many clients?");
        await room.Say.PressAsync("Enter");
        await Expect(room.Lines).ToContainTextAsync("How many clients?");
        await room.Say.FillAsync("And what if");

        await room.AdvanceTo("sizing");
        await Page.ReloadAsync();

        await Expect(room.Notes).ToHaveValueAsync("Ten at once.");
        await Expect(room.Say).ToHaveValueAsync("And what if");
        Assert.True((await room.Sizing.BoundingBoxAsync())!.Width > 2 * (await room.Board.BoundingBoxAsync())!.Width);
        await room.AdvanceTo("high-level design");
        Assert.True((await room.Board.BoundingBoxAsync())!.Width > 2 * (await room.Sizing.BoundingBoxAsync())!.Width);
    }

    [Fact]
    [Trait("Category", "CI")]
    public async Task A_round_takes_no_mouse_from_the_door_to_the_report()
    {
        var room = new RoomPage(Page);
        await Page.GotoAsync(RoomPage.SetupUrl);
        await Press("Start");
        await room.IsReady();
        await Page.TabTo(room.Say);
        await Type("May a client send all 100 at once?");
        await Expect(room.Lines).ToContainTextAsync("Ten at once is enough.");
        foreach (var stage in Stages)
        {
            await room.AdvanceTo(stage, Press);
        }

        await Expect(room.Lines).ToContainTextAsync("let me break it.");
        await Expect(room.Say).ToBeFocusedAsync();
        await Type("All of them get through.");
        await Expect(Page.Locator("#options")).ToBeFocusedAsync();
        await Page.Keyboard.PressAsync("1");
        await Expect(room.Lines.Locator("scenario-widget")).ToBeInViewportAsync();
        await Expect(room.Say).ToBeFocusedAsync();
        await Type("I would use a token bucket.");
        await Press(Page.Locator("#options [value*='holds 100']"));
        await Expect(room.Lines).ToContainTextAsync("I ran it, and it fails.");
        await Press("Finish");

        await Expect(Page.Locator("h1")).ToHaveTextAsync("Review your mock");
        await ReviewByKeyboard();
        await Expect(Page.Locator("h1")).ToContainTextAsync("tests passed");
        await Page.TabTo(Page.Locator("#next button"));
        await Page.Keyboard.PressAsync("Enter");
        await Expect(Page.Locator("#next")).ToContainTextAsync("Add it to my list");
    }

    [Fact]
    public async Task In_a_silence_the_interviewer_gets_a_turn_that_leaves_the_focus_alone()
    {
        await Page.Clock.InstallAsync();
        var room = await RoomPage.Enter(Page);
        await room.Sizing.FillAsync("keys = 6M / day");

        // The server's clock hasn't moved, so the test gives the interviewer something to say.
        await Page.EvaluateAsync("""
            () => fetch(`${location.pathname}/act`, {
                method: "POST",
                body: new URLSearchParams([...new FormData(document.querySelector("form.turn")), ["act", "hint"]]),
            }).then(() => {})
            """);
        await Page.RouteAsync("**/turn", route => route.FulfillAsync(
            new() { Status = 302, Headers = [KeyValuePair.Create("Location", Page.Url)] }));
        var turn = await Page.RunAndWaitForRequestAsync(
            () => Page.Clock.FastForwardAsync("02:00"),
            request => request.PostData?.Contains("\"idle\"\r\n\r\n12", StringComparison.Ordinal) == true);

        Assert.Contains("keys = 6M / day = 69/s", turn.PostData, StringComparison.Ordinal);
        await Expect(room.Lines).ToContainTextAsync("You could ask");
        await Expect(room.Sizing).ToBeFocusedAsync();
    }

    [Fact]
    public async Task What_is_spoken_is_sent_after_a_pause_and_the_answer_is_read_aloud()
    {
        await Page.AddInitScriptAsync("""
            window.SpeechRecognition = class { start() { window.ear = this; } abort() { window.ear = null; } };
            window.spoken = "";
            speechSynthesis.speak = (sentence) => { spoken += sentence.text; sentence.onend?.(); };
            """);
        await Page.Clock.InstallAsync();
        var room = await RoomPage.Enter(Page);
        await room.Button("Read aloud").ClickAsync();
        await room.Button("Speak").ClickAsync();
        await Expect(Page.Locator("#voice-goes")).ToBeVisibleAsync();
        await Expect(Page.Locator("#voice-goes")).ToContainTextAsync("Your voice goes to your browser's maker");
        Assert.False(await Page.EvaluateAsync<bool>("Boolean(window.ear)"));
        await room.Button("Turn on microphone").ClickAsync();

        await Page.EvaluateAsync("""
            ["may a", "may a client send all 100 at once"].forEach((transcript) =>
                ear.onresult({ results: [[{ transcript }]] }))
            """);
        await Page.Clock.RunForAsync(2000);

        await Expect(room.Lines.Locator(".mine")).ToHaveTextAsync("may a client send all 100 at once");
        await Expect(room.Lines).ToContainTextAsync("Ten at once is enough.");
        await Page.WaitForFunctionAsync("() => spoken.includes('Ten at once is enough.')");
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
        var room = await RoomPage.Enter(Page);
        foreach (var (name, part) in new[] { ("Whiteboard", room.Board), ("Notes", room.Notes), ("Talk", room.Say) })
        {
            await room.Button(name).ClickAsync();
            await Expect(part).ToBeVisibleAsync();
            Assert.Equal(Width, await Page.EvaluateAsync<int>("document.scrollingElement.scrollWidth"));
        }

        await room.AdvanceTo("sizing");
        await Expect(room.Sizing).ToBeVisibleAsync();
        await Expect(Page.Locator(".latest")).ToContainTextAsync("How big is it?");
    }

    private async Task ReviewByKeyboard()
    {
        await Page.TabTo(Page.Locator("#review [type=checkbox]").First);
        await Page.Keyboard.PressAsync("Space");
        await Page.ReloadAsync();
        await Expect(Page.Locator("#review :checked")).ToHaveCountAsync(1);
        await Press("Save and see the report");
    }

    private Task Press(string button) => Press(new RoomPage(Page).Button(button));

    private async Task Press(ILocator button)
    {
        await Page.TabTo(button);
        await Page.Keyboard.PressAsync("Enter");
    }

    private async Task Type(string words)
    {
        await Page.Keyboard.TypeAsync(words);
        await Page.Keyboard.PressAsync("Enter");
    }
}
