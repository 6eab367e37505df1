using Microsoft.AspNetCore.Antiforgery;

namespace Interview.Web.Site.Hosting;

/// <summary>
/// Rejects a form without a valid token before anything reads it, so that the user sees our error page. The pages' own
/// endpoint would return an empty response.
/// </summary>
internal sealed partial class FormTokenMiddleware(
    RequestDelegate next, TempFolderCheck temp, ILogger<FormTokenMiddleware> log)
{
    public Task InvokeAsync(HttpContext context)
    {
        if (context.Features.Get<IAntiforgeryValidationFeature>() is not { IsValid: false } refusal)
        {
            return next(context);
        }

        var cause = refusal.Error?.InnerException;
        if (cause is IOException and not BadHttpRequestException && temp.UnwritableFolder is { } folder)
        {
            throw new IOException($"An upload couldn't be buffered: the temp folder {folder} isn't writable.", cause);
        }

        context.Response.StatusCode = IsTooLarge(cause)
            ? StatusCodes.Status413PayloadTooLarge
            : StatusCodes.Status400BadRequest;
        FormRefused(context.Response.StatusCode);
        return Task.CompletedTask;
    }

    [LoggerMessage(LogLevel.Warning, "A form without a valid token was refused: {Status}.")]
    private partial void FormRefused(int status);

    /// <summary>Determines whether the token is missing because the form was too large to read.</summary>
    private static bool IsTooLarge(Exception? reason) => reason switch
    {
        BadHttpRequestException request => request.StatusCode == StatusCodes.Status413PayloadTooLarge,
        InvalidDataException form => form.Message.Contains("limit", StringComparison.OrdinalIgnoreCase),
        _ => false,
    };
}
