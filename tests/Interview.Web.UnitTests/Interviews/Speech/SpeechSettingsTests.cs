using Interview.Web.Interviews.Speech;
using Interview.Web.Shared.Configuration;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.UnitTests.Interviews.Speech;

public sealed class SpeechSettingsTests
{
    private const string Chat = "Endpoint=https://chat.example/v1 Key=chat";

    [Theory]
    [InlineData(Chat)]
    [InlineData("SpeechEndpoint=https://speech.example")]
    public void Without_a_transcription_model_the_browser_listens(string settings) => Assert.Null(Read(settings));

    [Theory]
    [InlineData("", "chat.example", "chat")]
    [InlineData("SpeechKey=own", "chat.example", "own")]
    [InlineData("SpeechEndpoint=https://speech.example/v1", "speech.example", null)]
    public void The_chat_model_s_key_goes_only_to_its_own_server(string more, string host, string? key)
    {
        var settings = Read($"{Chat} TranscriptionModel=ears {more}")!;

        Assert.Equal((host, key), (settings.Endpoint.Host, settings.Key));
    }

    [Theory]
    [InlineData("TranscriptionModel=ears", "Interviewer:SpeechEndpoint is empty")]
    [InlineData("TranscriptionModel=m SpeechEndpoint=http://speech.example", "Interviewer:SpeechEndpoint is \"http:")]
    public void A_value_that_cannot_be_used_is_named(string settings, string says) =>
        Assert.StartsWith(
            says, Assert.Throws<SettingException>(() => Read(settings)).Message, StringComparison.Ordinal);

    private static SpeechSettings? Read(string settings) => SpeechSettings.Load(new ConfigurationBuilder()
        .AddCommandLine([.. settings.Trim().Split(' ').Select(value => $"Interviewer:{value}")])
        .Build());
}
