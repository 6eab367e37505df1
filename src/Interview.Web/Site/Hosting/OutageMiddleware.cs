using System.Security.Claims;
using Interview.Data;
using Interview.Data.Outages;
using Interview.Web.Accounts.Access;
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
    SignInRule signIn,
    IServiceScopeFactory scopes,
    RecentErrors errors,
    TimeProvider time,
    ILogger<OutageMiddleware> log)
{
    private const string RetryAfterSeconds = "3";

    /// <summary>A failure belongs to the same outage as the one before it, unless this much time is between.</summary>
    private static readonly TimeSpan OutageGap = TimeSpan.FromMinutes(10);

    // The logging generator needs this field, because RecentErrors is a logger, too.
    private readonly ILogger _log = log;
    private readonly Lock _lock = new();
    private readonly Dictionary<SaveFailureCause, long> _lastFailures = [];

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
            // On a private site, only the database can say that an account hasn't been blocked or signed out.
            var needsAccount = signIn.IsOn && RequireSignInMiddleware.IsAdmittedByCookie(context);
            var isPublic = !needsAccount
                && context.GetEndpoint()?.Metadata.GetMetadata<AvailableInOutageAttribute>() is not null;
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

        // ASP.NET Core notes here which of its middleware has run, and refuses to render a page without those notes.
        foreach (var key in context.Items.Keys.Where(key => key is not (string and ['_', '_', ..])).ToList())
        {
            context.Items.Remove(key);
        }

        // The browser's cookies belong to someone whom this response doesn't know, so it must not change them.
        context.Response.OnStarting(() =>
        {
            context.Response.Headers.Remove("Set-Cookie");
            return Task.CompletedTask;
        });
    }

    /// <summary>Logs an outage once, not for every request. The site monitor logs a server that's down.</summary>
    private void LogUnlessKnown(Exception error)
    {
        if (database.IsDown)
        {
            return;
        }

        var cause = SaveFailure.Of(error, database).Cause;
        if (DatabaseUnavailableException.IsOutage(error) && ContinuesOutage(cause))
        {
            errors.Add(error);
        }
        else if (cause == SaveFailureCause.Overload)
        {
            RequestOverloaded(error);
        }
        else
        {
            RequestFailed(error);
        }
    }

    private bool ContinuesOutage(SaveFailureCause cause)
    {
        lock (_lock)
        {
            var continues = _lastFailures.TryGetValue(cause, out var last) && time.GetElapsedTime(last) < OutageGap;
            _lastFailures[cause] = time.GetTimestamp();
            return continues;
        }
    }

    [LoggerMessage(LogLevel.Error, "A request couldn't use the database.")]
    private partial void RequestFailed(Exception error);

    [LoggerMessage(LogLevel.Error, "A request failed because the site is overloaded.")]
    private partial void RequestOverloaded(Exception error);
}
