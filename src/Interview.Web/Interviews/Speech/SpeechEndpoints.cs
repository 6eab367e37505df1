using Interview.Web.Interviews.Ai;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Interviews.Speech;

/// <summary>Speech for solo interviews, through the operator's server. No audio is stored.</summary>
internal static class SpeechEndpoints
{
    /// <summary>The hourly limit counts speech in clips of up to this length.</summary>
    private static readonly TimeSpan ClipDuration = TimeSpan.FromSeconds(15);

    public static IServiceCollection AddSpeech(this IServiceCollection services, IConfiguration configuration)
    {
        // Validate at startup.
        var settings = SpeechSettings.Load(configuration);
        return services
            .AddSingleton(provider => new SpeechClient(settings, provider.GetRequiredService<ILogger<SpeechClient>>()));
    }

    public static void MapSpeech(this IEndpointRouteBuilder routes) =>
        // Audio is sent with PUT, which a page on another site can't send. A posted form would be buffered on disk.
        routes.MapPut("/speak/transcription", Transcribe);

    private static async Task<IResult> Transcribe(SpeechClient endpoint, AiRateLimiter limits, HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (!endpoint.CanTranscribe)
        {
            return CreateErrorResult(StatusCodes.Status404NotFound);
        }

        if (context.Request.ContentLength is not { } length || length > AudioClip.MaxBytes)
        {
            return CreateErrorResult(StatusCodes.Status413PayloadTooLarge);
        }

        var wav = new byte[length];
        await context.Request.Body.ReadExactlyAsync(wav, cancel);
        if (AudioClip.Parse(wav) is not { } utterance)
        {
            return CreateErrorResult(StatusCodes.Status415UnsupportedMediaType);
        }

        var clips = (int)Math.Ceiling(utterance.Length / ClipDuration);
        if (!limits.Allow(context, AiRequestKind.Speech, clips))
        {
            return CreateErrorResult(StatusCodes.Status429TooManyRequests);
        }

        if (await endpoint.Transcribe(utterance.Wav, cancel) is { } text)
        {
            return TypedResults.Ok(new { Text = text });
        }

        return CreateErrorResult(StatusCodes.Status502BadGateway);
    }

    /// <summary>Includes a body so that an error page doesn't replace the response.</summary>
    private static ContentHttpResult CreateErrorResult(int status) => TypedResults.Text("", statusCode: status);
}
