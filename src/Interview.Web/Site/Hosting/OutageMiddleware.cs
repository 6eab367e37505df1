using System.Security.Claims;
using Interview.Data;
using Interview.Data.Outages;
using Interview.Web.Shared;
using Interview.Web.Shared.Errors;
using Interview.Web.Site.Operating;

namespace Interview.Web.Site.Hosting;

/// <summary>
/// Handles requests that failed because of the database. Public pages are rendered as for a new visitor, the operators'
/// page from memory, and everything else gets a 503.
/// </summary>
internal sealed partial class OutageMiddleware(
    RequestDelegate next,
    DatabaseStatus database,
    OperatingFallback operating,
    IServiceScopeFactory scopes,
    ILogger<OutageMiddleware> log)
{
    private const string RetryAfterSeconds = "3";

    public async Task InvokeAsync(HttpContext context)
    {
        try
        {
            await InvokeWithFallback(context);
        }
        catch (Exception error) when (!context.Response.HasStarted && DatabaseUnavailableException.IsOutage(error))
        {
            LogUnlessKnown(error);
            ResetToNewVisitor(context);
            context.Features.Set(
                new OutageFeature(CanRetry: HttpMethods.IsGet(context.Request.Method), database.IsOverload(error)));
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            context.Response.Headers.RetryAfter = RetryAfterSeconds;
        }
    }

    private async Task InvokeWithFallback(HttpContext context)
    {
        var status = context.Response.StatusCode; // an error page arrives with its status
        try
        {
            await next(context);
        }
        catch (Exception error) when (CanReExecute(context) && DatabaseUnavailableException.IsCauseOf(error))
        {
            var isPublic = context.GetEndpoint()?.Metadata.GetMetadata<AvailableInOutageAttribute>() is not null;
            if (!isPublic && !await operating.AppliesTo(context))
            {
                throw;
            }

            LogUnlessKnown(error);
            ResetToNewVisitor(context);
            context.Response.StatusCode = status;
            await scopes.InvokeInNewScope(context, isPublic ? next : OperatingFallback.Render);
        }
    }

    private static bool CanReExecute(HttpContext context) =>
        HttpMethods.IsGet(context.Request.Method) && !context.Response.HasStarted;

    private static void ResetToNewVisitor(HttpContext context)
    {
        context.Response.Clear();
        context.Request.Headers.Cookie = default;
        context.User = new ClaimsPrincipal(new ClaimsIdentity());
        context.Items.Clear();

        // A new antiforgery cookie would invalidate the forms in the browser's other tabs.
        context.Response.OnStarting(() =>
        {
            context.Response.Headers.Remove("Set-Cookie");
            return Task.CompletedTask;
        });
    }

    /// <summary>A known outage is logged once, not for every request.</summary>
    private void LogUnlessKnown(Exception error)
    {
        if (database.IsOverload(error))
        {
            RequestOverloaded(error);
        }
        else if (!database.IsDown)
        {
            RequestFailed(error);
        }
    }

    [LoggerMessage(LogLevel.Error, "A request couldn't use the database.")]
    private partial void RequestFailed(Exception error);

    [LoggerMessage(LogLevel.Error, "A request failed because the site is overloaded.")]
    private partial void RequestOverloaded(Exception error);
}
