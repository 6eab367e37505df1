using System.Net;
using System.Net.Http.Json;
using Interview.Mocks.Tests;
using Interview.Web.Interviews.Ai;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Interview.Web.Tests.Interviews.Solo;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Interview.Web.Tests.Interviews.Speech;

public sealed class SpeechTests : IClassFixture<SpeechTests.SpeakingApp>
{
    private readonly SpeakingApp _app;
    private readonly HttpClient _browser;

    public SpeechTests(SpeakingApp app)
    {
        (_app, _browser) = (app, app.CreateClient());
        app.Audio.Fault = null;
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_deep_dive_says_where_the_voice_goes_and_the_endpoint_turns_it_into_text()
    {
        var room = await _browser.StartMock();
        var page = await _browser.SkipTo(room, "dive-1");

        using var answer = await Say(page.QuerySelector("room-speech")!.GetAttribute("hears")!, Wav(seconds: 1));

        Assert.Contains("site's operator", page.QuerySelector("#voice-goes")!.TextContent, StringComparison.Ordinal);
        var heard = await answer.Content.ReadFromJsonAsync<Dictionary<string, string>>(Cancel);
        Assert.Equal("Bearer key, ears, speech.wav, 32044 bytes", heard!["text"]);
    }

    [Fact]
    public async Task Only_up_to_a_minute_of_sound_from_one_s_own_round_is_taken()
    {
        var address = $"{await _browser.StartMock()}/transcription";
        var others = $"{await _app.CreateClient().StartMock()}/transcription";
        var slower = Wav(seconds: 1);
        slower[25] = 1; // the rate of its samples

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, await Status(Say(address, Wav(seconds: 61))));
        Assert.Equal(HttpStatusCode.UnsupportedMediaType, await Status(Say(address, slower)));
        Assert.Equal(HttpStatusCode.UnsupportedMediaType, await Status(Say(address, [])));
        Assert.Equal(HttpStatusCode.NotFound, await Status(Say(others, Wav(seconds: 1))));
    }

    [Fact]
    public async Task A_ten_minute_interview_uses_the_speech_service_of_the_operator()
    {
        var speech = (await _browser.Page("/speak/guide/replication/lag")).QuerySelector("room-speech")!;

        Assert.Equal(HttpStatusCode.OK, await Status(Say(speech.GetAttribute("hears")!, Wav(seconds: 1))));
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task A_visitor_gets_400_clips_an_hour()
    {
        var address = $"{await _browser.StartMock()}/transcription";
        var minute = Wav(seconds: 60);
        for (var clips = 0; clips < AiRateLimiter.MaxClipsPerVisitor; clips += 4)
        {
            Assert.Equal(HttpStatusCode.OK, await Status(Say(address, minute)));
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, await Status(Say(address, Wav(seconds: 1))));
    }

    [Fact]
    public async Task The_interviewer_s_lines_of_one_s_own_round_are_spoken_and_no_others()
    {
        var room = await _app.Restore(_browser, StoredRound.UnderWay);
        var page = await _browser.Act(room, "answer", ("place", "4.0"));
        var lines = page.QuerySelectorAll("#lines > li").ToLookup(line => line.Matches(".mine"));
        Assert.NotNull(page.QuerySelector("#lines scenario-widget"));

        var spoken = "";
        foreach (var line in lines[false])
        {
            using var answer = await Hear(room, line.Id!["line-".Length..]);
            spoken += await answer.Content.ReadAsStringAsync(Cancel);
        }

        Assert.StartsWith("mouth as alloy: ", spoken, StringComparison.Ordinal);
        Assert.Contains("minutes. Design a URL shortener", spoken, StringComparison.Ordinal);
        Assert.Contains("Links don't expire", spoken, StringComparison.Ordinal);
        Assert.DoesNotContain(page.QuerySelector(".widget-sentence")!.TextContent, spoken, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, await Status(Hear(room, lines[true].First().Id!["line-".Length..])));
        Assert.Equal(HttpStatusCode.NotFound, await Status(Hear(room, "999")));
        Assert.Equal(HttpStatusCode.NotFound, await Status(Hear(await _app.CreateClient().StartMock(), "1")));
    }

    [Theory]
    [InlineData(StatusCodes.Status500InternalServerError)]
    [InlineData(StatusCodes.Status200OK)]
    public async Task After_an_error_or_an_empty_answer_the_round_goes_on_in_writing(int status)
    {
        var room = await _app.StartConversation(_browser);
        _app.Audio.Fault = Results.StatusCode(status);

        Assert.Equal(HttpStatusCode.BadGateway, await Status(Say($"{room}/transcription", Wav(seconds: 1))));
        Assert.Equal(HttpStatusCode.BadGateway, await Status(Hear(room, "1")));

        var page = await _browser.Act(room, "say", ("text", "How many keys?"));
        Assert.Equal("How many keys?", page.QuerySelector("#lines .mine")!.TextContent.Trim());
    }

    private static byte[] Wav(int seconds) =>
    [
        .. "RIFF"u8, .. BitConverter.GetBytes(36 + (seconds * 32_000)), .. "WAVEfmt "u8, 16, 0, 0, 0, 1, 0, 1, 0,
        .. BitConverter.GetBytes(16_000), .. BitConverter.GetBytes(32_000), 2, 0, 16, 0,
        .. "data"u8, .. BitConverter.GetBytes(seconds * 32_000), .. new byte[seconds * 32_000],
    ];

    private static async Task<HttpStatusCode> Status(Task<HttpResponseMessage> asked)
    {
        using var answer = await asked;
        return answer.StatusCode;
    }

    private async Task<HttpResponseMessage> Say(string address, byte[] wav)
    {
        using var sound = new ByteArrayContent(wav);
        return await _browser.PutAsync(new Uri(address, UriKind.Relative), sound, Cancel);
    }

    private Task<HttpResponseMessage> Hear(string room, string line) => _browser.Send($"{room}/speech", ("line", line));

    /// <summary>The app with an endpoint for speech, and no model.</summary>
    public sealed class SpeakingApp : App
    {
        internal AudioServer Audio { get; } = new();

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await Audio.DisposeAsync();
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder) => base.ConfigureWebHost(builder
            .UseSetting("Interviewer:SpeechEndpoint", Audio.Address)
            .UseSetting("Interviewer:SpeechKey", "key")
            .UseSetting("Interviewer:TranscriptionModel", "ears")
            .UseSetting("Interviewer:VoiceModel", "mouth"));
    }
}
