using Interview.Data.Presses;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.DataProtection;

namespace Interview.Web.Shared.Forms;

/// <summary>Runs a page's form once, even if the browser sends the press again because it got no response.</summary>
/// <remarks>
/// A repeat gets the first press's redirect. The press is recorded before and after its command, in transactions of
/// their own. So if the server dies in between, nobody knows whether the command ran, and the user is asked to look.
/// </remarks>
internal sealed class RepeatedPressMiddleware(
    RequestDelegate next, PressLog presses, IDataProtectionProvider protection)
{
    /// <summary>The field of a form whose command recognizes a repeat by itself.</summary>
    public const string RepeatableField = "_repeatable";

    private const string ShownInPlace = "";

    private const string AlreadyDone =
        "That went through, but its result didn't reach you. If it was a new link or key, create another one.";

    private const string Unknown =
        "The server stopped while it was handling that. Check whether it went through before you try again.";

    private static readonly TimeSpan MaxRunningTime = TimeSpan.FromSeconds(20);
    private static readonly object SuccessKey = new();

    /// <summary>A redirect can lead to a private link.</summary>
    private readonly IDataProtector _protector = protection.CreateProtector("Presses");

    /// <summary>Notes that a form has succeeded, although its response isn't a redirect.</summary>
    public static void NoteSuccess(HttpContext context) => context.Items[SuccessKey] = true;

    public Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        var isPageForm = HttpMethods.IsPost(request.Method) && request.HasFormContentType
            && context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;

        // A new visitor whose response is lost gets no cookie, and so never sees what their first press stored.
        return isPageForm && context.User.GetVisitorId() is { } user && request.FindPressId(user) is { } press
            && !request.Form.ContainsKey(RepeatableField)
            ? RunOnce(context, press)
            : next(context);
    }

    /// <summary>Returns what a repeat gets, or null if it has to run again.</summary>
    private static string? FindResponse(HttpContext context)
    {
        // Only running it again can set a cookie, such as that of a sign-in.
        var notice = $"{HostCookie.Notice.Name}=";
        if (context.Response.Headers.SetCookie.Any(cookie => !cookie!.StartsWith(notice, StringComparison.Ordinal)))
        {
            return null;
        }

        if (context.Response.StatusCode == StatusCodes.Status302Found)
        {
            return context.Response.Headers.Location;
        }

        return context.Items.ContainsKey(SuccessKey) ? ShownInPlace : null;
    }

    private async Task RunOnce(HttpContext context, Guid press)
    {
        if (await presses.Claim(press) is { } earlier)
        {
            await AnswerRepeat(context, earlier);
            return;
        }

        // A lost connection must not stop the command halfway, because its repeat will not run.
        context.RequestAborted = CancellationToken.None;
        await next(context);
        if (FindResponse(context) is { } response)
        {
            await presses.Complete(press, _protector.Protect(response));
        }
        else
        {
            await presses.Release(press);
        }
    }

    private async Task AnswerRepeat(HttpContext context, EarlierPress earlier)
    {
        if (earlier is { Response: null } && earlier.Age < MaxRunningTime)
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable; // The browser asks again.
            return;
        }

        var response = earlier.Response is null ? null : _protector.Unprotect(earlier.Response);
        if (response is { Length: > 0 })
        {
            context.Response.Redirect(response);
            return;
        }

        context.Features.Set(new FormWarning(response is null ? Unknown : AlreadyDone));
        DraftCleanupMiddleware.Keep(context);
        context.Request.Method = HttpMethods.Get;
        try
        {
            await next(context);
        }
        finally
        {
            context.Request.Method = HttpMethods.Post;
        }
    }
}
