using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

public sealed class RecordingTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string FakeMicrophone = """
        navigator.mediaDevices.getUserMedia = async () => {
          const audio = new AudioContext();
          const [tone, microphone] = [audio.createOscillator(), audio.createMediaStreamDestination()];
          tone.connect(microphone);
          tone.start();
          return microphone.stream;
        };
        """;

    [Fact]
    public async Task A_recording_is_timed_and_is_deleted_only_after_a_confirmation()
    {
        await Page.AddInitScriptAsync(FakeMicrophone);
        using var partner = await new RoomPage(Page).MeetInterviewer();
        await Press("Record");
        await Expect(Page.GetByRole(AriaRole.Timer, new() { Name = "Recorded" })).ToHaveTextAsync("0:02");
        await Press("Stop");
        await Expect(Page.Locator("voice-recorder button")).ToHaveTextAsync("Record");
        var report = $"{Page.Url}/report";
        await partner.Act("end");
        await Page.GotoAsync(report);

        await Press("Delete");
        await Press("Cancel");
        await Expect(Page.Locator("voice-playback audio")).ToBeVisibleAsync();
        await Press("Delete");
        await Press("Delete recording");

        await Expect(Page.Locator("voice-playback audio")).ToHaveCountAsync(0);
    }

    private Task Press(string name) =>
        Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
}
