using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Mocks;

public sealed class TimedExerciseTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_past_time_is_refused_in_the_dialog_which_still_closes_and_starts()
    {
        var room = new RoomPage(Page);
        var dialog = Page.Locator("#timed");
        await Page.GotoAsync($"/code/{Repository.Bank.Exercises[0].Name}");
        await Page.Locator(".cm-content").Rewrite("# My own words");
        await room.Button("Take it timed").ClickAsync();
        await dialog.GetByText("I interview them").ClickAsync();
        await dialog.GetByLabel("When?").FillAsync("2001-01-01T18:00");

        await room.Button("Start").ClickAsync();

        await Expect(dialog.GetByText("That time is in the past.")).ToBeInViewportAsync();
        await dialog.GetByText("Cancel").ClickAsync();
        await Expect(dialog).ToBeHiddenAsync();
        await Expect(Page.Locator(".cm-content")).ToHaveTextAsync("# My own words");
        await room.Button("Take it timed").ClickAsync();
        await room.Button("Start").ClickAsync();
        await Expect(Page.Locator("mock-room")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task The_interviewer_sees_the_code_as_it_grows_and_each_attempt()
    {
        var exercise = Repository.Bank.Exercises[0];
        var (interviewer, candidate) = (new RoomPage(Page), new RoomPage((await CreateVisitor()).Page));
        await Page.GotoAsync($"/code/{exercise.Name}");
        await interviewer.Button("Take it timed").ClickAsync();
        await Page.GetByText("I interview them").ClickAsync();
        await interviewer.Button("Start").ClickAsync();
        await candidate.Page.GotoAsync(new Uri(await Page.Locator("#invite").InputValueAsync()).AbsolutePath);
        await candidate.Button("Join").ClickAsync();
        await interviewer.Button("Start the clock").ClickAsync();

        var editor = candidate.Page.Locator(".cm-content");
        await editor.Rewrite($"# My own words\n{exercise.Mistakes[0].Code}");
        await Expect(Page.Locator("#code")).ToContainTextAsync("# My own words");
        await editor.PressAsync("Control+Enter");

        await Expect(interviewer.Lines.Locator(".told-run").First).ToBeVisibleAsync();
        await Expect(candidate.Lines).ToContainTextAsync("Attempt 1");
        await Expect(editor).ToBeFocusedAsync();
        Assert.Empty(await Axe.Findings(Page, "interviewer"));
        await interviewer.Button("On to the follow-up").ClickAsync();
        await Expect(candidate.Lines).ToContainTextAsync(exercise.FollowUp!.Question);
        await Expect(editor).ToHaveCountAsync(0);
    }
}
