using Interview.Mocks.Ai;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Interviews.Speech;

/// <summary>The settings for an OpenAI-compatible audio server. Without one, the browser transcribes.</summary>
/// <param name="Endpoint">The server's address, such as <c>https://api.openai.com/v1</c>.</param>
/// <param name="Key">The API key, or null if the server doesn't require one.</param>
/// <param name="TranscriptionModel">The model that turns speech into text.</param>
/// <param name="Timeout">The request timeout.</param>
internal sealed record SpeechSettings(Uri Endpoint, string? Key, string TranscriptionModel, TimeSpan Timeout)
{
    private const string DefaultTimeoutSeconds = "60";

    /// <summary>After this long, the conversation has moved on.</summary>
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Reads the <c>Interviewer</c> section. Returns null if no speech model is configured.</summary>
    /// <exception cref="SettingException">A value cannot be used.</exception>
    public static SpeechSettings? Load(IConfiguration configuration) =>
        SettingException.Wrap(() => Parse(configuration));

    private static SpeechSettings? Parse(IConfiguration configuration)
    {
        var hasOwnEndpoint = Read("SpeechEndpoint") is not null;
        var transcriptionModel = Read("TranscriptionModel");
        if (transcriptionModel is null)
        {
            return null;
        }

        var endpointSetting = hasOwnEndpoint ? "SpeechEndpoint" : "Endpoint";

        // The chat model's key never goes to another server.
        var keySetting = hasOwnEndpoint || Read("SpeechKey") is not null ? "SpeechKey" : "Key";
        var timeout = AiSettings.ParseTimeout(Read("Timeout") ?? DefaultTimeoutSeconds);
        if (Read(endpointSetting) is not { } endpoint)
        {
            throw new SettingException("Interviewer:SpeechEndpoint is empty; set it, or Interviewer:Endpoint.");
        }

        return new SpeechSettings(
            AiSettings.ParseEndpoint(
                endpoint, configuration.IsEnabled("Interviewer:AllowHttp"), $"Interviewer:{endpointSetting}"),
            AiSettings.ParseApiKey(Read(keySetting), $"Interviewer:{keySetting}"),
            transcriptionModel,
            timeout < MaxTimeout ? timeout : MaxTimeout);

        string? Read(string name) => configuration[$"Interviewer:{name}"] is { Length: > 0 } value ? value : null;
    }
}
