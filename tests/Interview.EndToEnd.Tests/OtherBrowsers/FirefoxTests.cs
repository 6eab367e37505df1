using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.OtherBrowsers;

public sealed class FirefoxTests(Firefox firefox, AppProcess app)
    : OtherBrowserTests(firefox, app), IClassFixture<Firefox>
{
    [Fact]
    public async Task A_recording_has_a_length_and_each_moment_of_it_can_be_reached()
    {
        await EnterRoom();
        await Browser.Click("voice-recorder button", "Record");
        await Browser.Until("document.querySelector('voice-recorder .time').textContent >= '0:04'");
        await Browser.Click("voice-recorder button", "Stop");
        await Browser.Until("!document.querySelector('voice-recorder[data-recording]')");

        await Browser.Open(new Uri($"{await Browser.Evaluate("location.href")}/report"));

        await Browser.Until("(sound => sound?.duration > 3 && sound.seekable.end(0) === sound.duration)"
            + "(document.querySelector('voice-playback audio'))");
    }
}
