using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Two friends swap roles after a session.</summary>
[Collection(nameof(SharedApp))]
public sealed class SwapTests(App app)
{
    private const string SwapForm = "form:has([value=swap])";

    private readonly HttpClient _candidate = app.CreateClient();
    private readonly HttpClient _interviewer = app.CreateClient();

    [Fact]
    public async Task An_open_report_hears_of_a_swap_and_the_room_and_report_offer_the_next_turn()
    {
        var room = await FinishSession();
        var watcher = (await _candidate.Page($"{room}/report")).QuerySelector("next-turn")!;
        Assert.Equal($"{room}/changes", watcher.GetAttribute("data-follows"));
        using var open = await OpenRoom.Follow(_candidate, room);

        await Swap(_interviewer, room);

        Assert.True(await open.WaitForChange());
        foreach (var (address, part) in new[] { (room, "#moves"), ($"{room}/report", "next-turn:not([data-follows])") })
        {
            var page = await _candidate.Page(address);
            Assert.Contains("You're the interviewer", page.Read($"{part} [role=alert]"), StringComparison.Ordinal);
            Assert.Equal("Go to the next turn", page.Read($"{part} .primary"));
        }
    }

    [Fact]
    public async Task The_new_interviewer_is_here_only_once_they_have_followed()
    {
        var room = await FinishSession();

        var next = await Swap(_interviewer, room);

        var lobby = (await _interviewer.Page(next)).Read("#moves");
        Assert.Contains("We've asked your partner", lobby, StringComparison.Ordinal);
        Assert.Contains("isn't here yet", lobby, StringComparison.Ordinal);
        Assert.Equal(next, await Swap(_candidate, room));
        Assert.Contains("is here", (await _interviewer.Page(next)).Read("#moves"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Going_to_the_next_turn_twice_does_not_take_the_partners_seat()
    {
        var room = await FinishSession();
        var next = await Swap(_candidate, room);

        Assert.Equal(next, await Swap(_candidate, room));

        Assert.NotNull((await _candidate.Page(next)).QuerySelector("[value=start][disabled]"));
        await Swap(_interviewer, room);
        await _candidate.Act(next, "start");
    }

    [Fact]
    public async Task After_the_next_turn_is_deleted_both_can_swap_again()
    {
        var room = await FinishSession();
        var deleted = await Swap(_interviewer, room);
        using var open = await OpenRoom.Follow(_candidate, room);

        using var answer = await _interviewer.Submit(deleted, "form:has([value=delete])");

        Assert.Equal("Swap roles and go again", (await _candidate.Page(room)).Read($"{SwapForm} button"));
        Assert.True(await open.WaitForChange());
        var next = await Swap(_candidate, room);
        Assert.Equal(next, await Swap(_interviewer, room));
        await _candidate.Act(next, "start");
    }

    private static async Task<string> Swap(HttpClient browser, string room)
    {
        using var answer = await browser.Submit(room, SwapForm);
        return answer.Target()!;
    }

    private async Task<string> FinishSession()
    {
        var room = await _candidate.StartWith(_interviewer);
        using var ended = await _interviewer.Post($"{room}/act", ("act", "end"));
        return room;
    }
}
