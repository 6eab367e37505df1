using System.Net.Http.Headers;
using System.Text.Json;

namespace Interview.Web.Interviews.Speech;

/// <summary>Calls the speech-to-text server. Any failure results in no response.</summary>
internal sealed partial class SpeechClient(SpeechSettings? settings, ILogger<SpeechClient> log) : IDisposable
{
    private const int MaxResponseBytes = 4 * 1024 * 1024;

    /// <summary>For servers that have a separate path for each model, such as Azure's deployments.</summary>
    private const string ModelPlaceholder = "{model}";

    private readonly HttpClient _client = new(
        new SocketsHttpHandler { AllowAutoRedirect = false, PooledConnectionLifetime = TimeSpan.FromMinutes(5) })
    {
        MaxResponseContentBufferSize = MaxResponseBytes,
        Timeout = settings?.Timeout ?? Timeout.InfiniteTimeSpan,
    };

    /// <summary>Whether speech-to-text is configured.</summary>
    public bool CanTranscribe => settings is not null;

    /// <summary>Transcribes a WAV file. The text may be empty. Returns null if the request fails.</summary>
    public async Task<string?> Transcribe(byte[] wav, CancellationToken cancel)
    {
        var model = settings!.TranscriptionModel;

        // OpenAI's gpt-transcribe takes a list of languages; Whisper-compatible servers take one.
        var languageField = model.Contains("gpt-transcribe", StringComparison.Ordinal) ? "languages[]" : "language";
        using var form = new MultipartFormDataContent
        {
            { new StringContent(model), "\"model\"" },
            { new StringContent("en"), $"\"{languageField}\"" },
            { new StringContent("json"), "\"response_format\"" },
            { CreateWavContent(wav), "\"file\"", "\"speech.wav\"" },
        };
        return await Post(model, form, cancel);
    }

    public void Dispose() => _client.Dispose();

    private static ByteArrayContent CreateWavContent(byte[] wav) =>
        new(wav) { Headers = { ContentType = new("audio/wav") } };

    private static string ParseTranscription(byte[] json) =>
        JsonSerializer.Deserialize<Transcription>(json, JsonSerializerOptions.Web)?.Text?.Trim()
            ?? throw new JsonException();

    private async Task<string?> Post(string model, HttpContent content, CancellationToken cancel)
    {
        var address = new UriBuilder(settings!.Endpoint);
        var basePath = address.Path.Replace(
            Uri.EscapeDataString(ModelPlaceholder), Uri.EscapeDataString(model), StringComparison.Ordinal);
        address.Path = $"{basePath.TrimEnd('/')}/audio/transcriptions";
        using var request = new HttpRequestMessage(HttpMethod.Post, address.Uri) { Content = content };
        if (settings.Key is { } key)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", key);
        }

        try
        {
            using var response = await _client.SendAsync(request, cancel);
            response.EnsureSuccessStatusCode();
            return ParseTranscription(await response.Content.ReadAsByteArrayAsync(cancel));
        }
        catch (Exception exception) when (!cancel.IsCancellationRequested
            && exception is HttpRequestException or OperationCanceledException or JsonException)
        {
            // Don't log the message: the server may quote the text or the API key in it.
            LogFailure(exception.GetType().Name, (int?)(exception as HttpRequestException)?.StatusCode ?? 0);
            return null;
        }
    }

    [LoggerMessage(LogLevel.Warning, "The speech endpoint didn't transcribe: {Kind}, status {Status}.")]
    private partial void LogFailure(string kind, int status);

    private sealed record Transcription(string? Text);
}
