using AngleSharp.Html.Dom;
using Interview.Questions.Tests;
using Interview.Web.Shared.Content;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Interview.Web.Tests.Interviews.Solo;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Report;

/// <summary>Neither later typing nor an edit of the content changes a finished session's report.</summary>
public sealed class FinishedMockTests : IAsyncDisposable
{
    private const string MockFile = $"mocks/{Rehearsal.Slug}.md";
    private const string ScriptFile = $"interviewer/answers/{Rehearsal.Slug}.yaml";
    private const string ExerciseFile = $"questions/{CodeSamples.Id}.md";
    private const string GoodNotes = "Waiting for all three replicas is slow.";

    private const string Script = """
        curveballs:
          - curveball: One replica confirms, and one answers.
            fixes:
              - { fix: Use majorities, outcome: holds, why: They overlap. }
              - { fix: Add replicas, outcome: fails, why: They needn't overlap. }
              - { fix: Retry, outcome: fails, why: It can miss again. }
        """;

    private readonly EditableApp _app = new();
    private readonly HttpClient _browser;

    public FinishedMockTests()
    {
        _app.Folder.Write(MockFile, Samples.Mock).Write(ScriptFile, Script).Write(ExerciseFile, CodeSamples.Exercise);
        _browser = _app.CreateClient();
    }

    public ValueTask DisposeAsync()
    {
        _browser.Dispose();
        return _app.DisposeAsync();
    }

    [Fact]
    public async Task Notes_saved_after_the_end_are_labeled()
    {
        var room = await FinishAlone("I have no idea at all.");
        _app.Pass(TimeSpan.FromMinutes(1));

        await Post($"{room}/papers/Notes", ("text", GoodNotes));

        var report = await _browser.Page($"{room}/report");
        Assert.Equal("I have no idea at all.", report.QuerySelector("section.paper .notes")!.TextContent.Trim());
        Assert.Contains(GoodNotes, LateText(report), StringComparison.Ordinal);
        Assert.Empty((await _browser.Page($"{room}?step=fix-1")).QuerySelectorAll("main textarea"));
    }

    [Fact]
    public async Task Editing_a_script_does_not_change_a_finished_mock()
    {
        var room = await FinishAlone(GoodNotes);

        Edit(ScriptFile, Script.Replace("They overlap.", "It adds latency.", StringComparison.Ordinal));

        Assert.Contains("1 of 1", await Report(room), StringComparison.Ordinal);
        Assert.DoesNotContain("It adds latency.", Text(await _browser.Page($"{room}?step=fix-1")));
        Assert.Contains("It adds latency.", Text(await _browser.Page($"{await FinishAlone(GoodNotes)}?step=fix-1")));
    }

    [Theory]
    [InlineData("`quorum` `fact: overlap=0`", 1)]
    [InlineData("", 0)]
    public async Task A_teams_drill_without_a_script_is_answered_in_words_and_not_scored(string run, int widgets)
    {
        Edit("mocks/own.md", Samples.Mock.Replace("`quorum` `fact: overlap=0`", run, StringComparison.Ordinal));
        var room = await _browser.StartSolo("own");
        await _browser.SkipTo(room, "opendrill-1");

        var page = await _browser.Step(room, "answer", ("text", "The read is stale."));

        Assert.Contains("The read can miss the write.", Text(page), StringComparison.Ordinal);
        Assert.Equal(widgets, page.QuerySelectorAll("scenario-widget").Length);
        await _browser.Step(room, "next");
        Assert.Equal("0 of 0", (await _browser.Page($"{room}/report")).Read(".checked .score"));
    }

    [Fact]
    public async Task Editing_a_rubric_does_not_move_a_mark_to_another_point()
    {
        using var candidate = _app.CreateClient();
        var room = await _browser.StartMock(("partner", "interviewer"));
        using var joined = await candidate.Submit(await _browser.Invitation(room), "main form");
        await _browser.Act(room, "start");
        await _browser.Act(room, "mark", ("place", "0.0"), ("mark", "met"));
        await Post($"{room}/act", ("act", "end"));

        Edit(MockFile, Samples.Mock.Replace("- Clarify\n", "- Clarify\n  - Says hello.\n", StringComparison.Ordinal));

        var point = (await candidate.Page($"{room}/report")).QuerySelector(".point")!;
        Assert.Equal("Asks for the replicas.", point.FirstElementChild!.TextContent);
        Assert.Equal("Interviewer: met", point.QuerySelector(".mark")!.TextContent);
    }

    [Fact]
    public async Task A_mock_keeps_its_room_report_and_history_entry_when_its_mock_is_renamed()
    {
        var room = await FinishAlone(GoodNotes);

        File.Delete(Path.Combine(_app.Folder.Path, MockFile));
        File.Delete(Path.Combine(_app.Folder.Path, ScriptFile));
        Edit("mocks/renamed.md", Samples.Mock);

        Assert.Contains("1 of 1", await Report(room), StringComparison.Ordinal);
        Assert.Contains("They overlap.", Text(await _browser.Page($"{room}?step=fix-1")), StringComparison.Ordinal);
        Assert.NotNull((await _browser.Page("/progress")).QuerySelector($"a[href='{room}/report']"));
        Assert.Empty((await _browser.Page($"{room}/report")).QuerySelectorAll($"a[href*='{Rehearsal.Slug}']"));
    }

    [Fact]
    public async Task A_coding_mock_keeps_its_exercise_and_its_final_code()
    {
        using var started = await _browser.Submit("/code", "#timed form");
        var room = started.Target()!;
        await Post($"{room}/papers/Code", ("text", "in_time = 1"));
        await Post($"{room}/act", ("act", "end"));
        _app.Pass(TimeSpan.FromMinutes(1));

        await Post($"{room}/papers/Code", ("text", "too_late = 1"));
        Edit(ExerciseFile, CodeSamples.Exercise.Replace("Count from two", "Add in two", StringComparison.Ordinal));

        var report = await _browser.Page($"{room}/report");
        Assert.Contains("Count from two threads", Text(report), StringComparison.Ordinal);
        Assert.Contains("in_time", Text(report), StringComparison.Ordinal);
        Assert.Contains("too_late", LateText(report), StringComparison.Ordinal);
    }

    private static string Text(IHtmlDocument page) => page.QuerySelector("main")!.TextContent;

    private static string LateText(IHtmlDocument page) => page.QuerySelectorAll(".callout")
        .Select(callout => callout.TextContent)
        .Single(text => text.Contains("saved after the interview (not counted)", StringComparison.Ordinal));

    private async Task<string> Report(string room) => Text(await _browser.Page($"{room}/report"));

    private async Task<string> FinishAlone(string notes)
    {
        var room = await _browser.StartMock();
        await Post($"{room}/papers/Notes", ("text", notes));
        await _browser.SkipTo(room, "fix-1");
        await _browser.Choose(room, "Use majorities");
        await _browser.Step(room, "next");
        return room;
    }

    private async Task Post(string url, params (string Name, string Value)[] fields)
    {
        using var response = await _browser.Post(url, fields);
        Assert.InRange((int)response.StatusCode, 200, 399);
    }

    private void Edit(string path, string text)
    {
        var content = _app.Services.GetRequiredService<LiveContent>();
        var before = content.Current;
        _app.Folder.Write(path, text);
        content.Refresh();
        Assert.NotSame(before, content.Current);
    }

    private sealed class EditableApp : AppWithClock
    {
        public ContentFolder Folder { get; } = new();

        protected override string Content => Folder.Path;

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            Folder.Dispose();
        }
    }
}
