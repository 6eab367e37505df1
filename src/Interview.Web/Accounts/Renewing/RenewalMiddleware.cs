using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components.Endpoints;

namespace Interview.Web.Accounts.Renewing;

/// <summary>
/// Starts the renewal of a <see cref="CompanySession"/> when the user opens a page, which is when they have nothing to
/// lose. Once it's overdue, other requests are refused, because they would be saved for a new visitor.
/// </summary>
internal sealed class RenewalMiddleware(RequestDelegate next, TimedActivities activities, TimeProvider time)
{
    private const string FormRefusal =
        "That wasn't saved, because your company sign-in has to be renewed. Reloading the previous page renews it.";

    /// <summary>These routes work without a user, and an open page needs some of them in order to reload.</summary>
    private static readonly ImmutableArray<PathString> ExemptPaths =
        ["/error", "/not-found", "/offline", "/healthz", "/metrics", "/_blazor", "/_framework", "/api"];

    public async Task InvokeAsync(HttpContext context)
    {
        var now = time.GetUtcNow();
        if (context.Features.Get<CompanySession>() is not { } session || now < session.DueAt || IsExempt(context))
        {
            await next(context);
            return;
        }

        // The cookie's validation has decided whether the sign-in is overdue.
        var isOverdue = context.User.GetVisitorId() is null;
        var isNavigation = HttpMethods.IsGet(context.Request.Method) && AcceptsHtml(context.Request);
        if (isNavigation && (isOverdue || await IsGoodMoment(context, session, now)))
        {
            await StartRenewal(context);
        }
        else if (isOverdue && await IsSignOut(context.Request))
        {
            await context.RequestServices.GetRequiredService<AccountSignOut>().EndCurrent(session.User);
            context.Response.Redirect("/");
        }
        else if (isOverdue)
        {
            await Refuse(context);
        }
        else
        {
            await next(context);
        }
    }

    private static bool IsExempt(HttpContext context)
    {
        var path = context.Request.Path;
        var isSignInStep = path.StartsWithSegments("/account", StringComparison.OrdinalIgnoreCase)
            && !path.Value!.StartsWith("/account/data", StringComparison.OrdinalIgnoreCase)
            && context.GetEndpoint()?.Metadata.GetMetadata<IAuthorizeData>() is null;
        return isSignInStep || ExemptPaths.Any(area => path.StartsWithSegments(area, StringComparison.Ordinal));
    }

    /// <summary>An overdue sign-in can't open the account page to run its form, so it's ended here.</summary>
    private static async Task<bool> IsSignOut(HttpRequest request) =>
        HttpMethods.IsPost(request.Method) && request.Path == "/account" && request.HasFormContentType
        && (await ReadForm(request))["_handler"] == AccountSignOut.FormName;

    private static bool AcceptsHtml(HttpRequest request) =>
        request.Headers.Accept.ToString().StartsWith("text/html", StringComparison.Ordinal);

    private static Task StartRenewal(HttpContext context)
    {
        var url = $"{RenewalEndpoint.Url}?returnUrl={VisitorCookie.GetReturnUrl(context)}";
        if (!context.Request.Headers.Accept.ToString().Contains("blazor-enhanced-nav=on", StringComparison.Ordinal))
        {
            context.Response.Redirect(url);
            return Task.CompletedTask;
        }

        // Enhanced navigation can't follow a redirect to another site, so this header makes it load the URL in full.
        // The status keeps the service worker from saving this response as the page.
        context.Response.Headers["blazor-enhanced-nav-redirect-location"] = url;
        return Results.Text("", statusCode: StatusCodes.Status401Unauthorized).ExecuteAsync(context);
    }

    private static async Task Refuse(HttpContext context)
    {
        if (context.Request.HasFormContentType && AcceptsHtml(context.Request))
        {
            await new RefusalResult(FormRefusal, GetTypedText(await ReadForm(context.Request))).ExecuteAsync(context);
        }
        else
        {
            await Results.Text("", statusCode: StatusCodes.Status401Unauthorized).ExecuteAsync(context);
        }
    }

    /// <summary>Returns the fields that look like prose, which leaves out tokens and IDs.</summary>
    private static string GetTypedText(IFormCollection form) => string.Join("\n\n", form
        .Where(field => field.Key != DraftCleanupMiddleware.Field)
        .Where(field => !field.Key.Contains("password", StringComparison.OrdinalIgnoreCase))
        .SelectMany(field => field.Value.OfType<string>())
        .Where(text => text.Any(letter => char.IsWhiteSpace(letter) || !char.IsAscii(letter))));

    private static async Task<IFormCollection> ReadForm(HttpRequest request)
    {
        try
        {
            return await request.ReadFormAsync(request.HttpContext.RequestAborted);
        }
        catch (Exception reason) when (reason is InvalidDataException or IOException)
        {
            return FormCollection.Empty; // The form is malformed or too large.
        }
    }

    /// <summary>Whether a page is opened outside an exam or an interview, and no renewal has just failed.</summary>
    private async Task<bool> IsGoodMoment(HttpContext context, CompanySession session, DateTimeOffset now)
    {
        var isPage = context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
        if (!isPage || RenewalAttemptCookie.IsRecent(context, now))
        {
            return false;
        }

        // What starts too late to end before the sign-in is overdue gets its renewal right at the start.
        return !await activities.HasRunning(
            session.User.GetVisitorId()!.Value,
            startedAfter: now - CompanySession.MaxActivityLength,
            startedBefore: session.OverdueAt - CompanySession.MaxActivityLength,
            context.RequestAborted);
    }
}
