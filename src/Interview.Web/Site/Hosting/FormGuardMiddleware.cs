using Interview.Data.Visitors;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Antiforgery;

namespace Interview.Web.Site.Hosting;

/// <summary>
/// Refuses a request that came from another site, and a form that's too large or was rendered for someone else.
/// </summary>
/// <remarks>
/// ASP.NET Core checks a request's origin, but only records the result. A page would then return an empty response,
/// and an endpoint that binds no field would run anyway.
/// </remarks>
internal sealed partial class FormGuardMiddleware(
    RequestDelegate next, VisitorAccounts visitors, TempFolderCheck temp, ILogger<FormGuardMiddleware> log)
{
    public Task InvokeAsync(HttpContext context)
    {
        var origin = context.Features.Get<IAntiforgeryValidationFeature>();
        if (origin is { IsValid: false })
        {
            Refuse(context, StatusCodes.Status400BadRequest, "it came from another site");
            return Task.CompletedTask;
        }

        var isForm = origin is not null && HttpMethods.IsPost(context.Request.Method)
            && context.Request.HasFormContentType;
        return isForm ? CheckForm(context) : next(context);
    }

    private static bool IsTooLarge(Exception error) => error switch
    {
        BadHttpRequestException request => request.StatusCode == StatusCodes.Status413PayloadTooLarge,
        InvalidDataException form => form.Message.Contains("limit", StringComparison.OrdinalIgnoreCase),
        _ => false,
    };

    private async Task CheckForm(HttpContext context)
    {
        if (await ReadForm(context) is not { } form)
        {
            return;
        }

        if (await FormOwner.Accepts(form[FormOwner.Field], context.User, visitors))
        {
            await next(context);
        }
        else
        {
            Refuse(context, StatusCodes.Status400BadRequest, "it was rendered for someone else");
        }
    }

    /// <summary>Refuses the request, and returns null, if its form can't be read.</summary>
    private async Task<IFormCollection?> ReadForm(HttpContext context)
    {
        try
        {
            return await context.Request.ReadFormAsync(context.RequestAborted);
        }
        catch (IOException error) when (error is not BadHttpRequestException && temp.UnwritableFolder is { } folder)
        {
            throw new IOException($"An upload couldn't be buffered: the temp folder {folder} isn't writable.", error);
        }
        catch (Exception error) when (IsTooLarge(error))
        {
            Refuse(context, StatusCodes.Status413PayloadTooLarge, "it was too large");
        }
        catch (Exception error) when (error is IOException or InvalidDataException)
        {
            Refuse(context, StatusCodes.Status400BadRequest, "it couldn't be read");
        }

        return null;
    }

    private void Refuse(HttpContext context, int status, string reason)
    {
        context.Response.StatusCode = status;
        FormRefused(reason);
    }

    [LoggerMessage(LogLevel.Warning, "A form was refused, because {Reason}.")]
    private partial void FormRefused(string reason);
}
