using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Diagnostics;

namespace Interview.Web.Site.Hosting;

/// <summary>Shows an error page for links and forms. Other HTTP methods get only the status code.</summary>
internal static class ErrorPages
{
    public static void UseErrorPages(this WebApplication app)
    {
        if (!app.Environment.IsDevelopment())
        {
            var statusOnly = new ExceptionHandlerOptions { ExceptionHandler = _ => Task.CompletedTask };
            app.UseWhen(context => !IsPageRequest(context), others => others.UseExceptionHandler(statusOnly));
            app.UseWhen(IsPageRequest, pages => pages.UseExceptionHandler("/error", createScopeForErrors: true));
        }

        app.UseWhen(IsPageRequest, pages => pages
            .UseStatusCodePagesWithReExecute("/not-found", createScopeForStatusCodePages: true)
            .Use(ReExecuteAsGet));
        app.UseMiddleware<DeletedUserMiddleware>();
    }

    private static bool IsPageRequest(HttpContext context) =>
        HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsPost(context.Request.Method);

    /// <summary>As a POST, the request would be rejected again, and the response would be empty.</summary>
    private static Task ReExecuteAsGet(HttpContext context, RequestDelegate next)
    {
        var hasFailed = context.Features.Get<IStatusCodeReExecuteFeature>() is not null
            || context.Features.Get<IExceptionHandlerFeature>() is not null;
        if (hasFailed)
        {
            context.Request.Method = HttpMethods.Get;
            context.Features.Set<IAntiforgeryValidationFeature>(null);
        }

        return next(context);
    }
}
