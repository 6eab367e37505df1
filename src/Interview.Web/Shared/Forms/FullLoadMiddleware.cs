namespace Interview.Web.Shared.Forms;

/// <summary>Tells forms.js where a form redirects to, so that it can load that page in full.</summary>
/// <remarks>A script's request would follow the redirect by itself, and the page would then be fetched twice.</remarks>
internal sealed class FullLoadMiddleware(RequestDelegate next)
{
    public static bool IsRequested(HttpRequest request) =>
        HttpMethods.IsPost(request.Method) && request.Headers.ContainsKey("Full-Load");

    public Task InvokeAsync(HttpContext context)
    {
        if (IsRequested(context.Request))
        {
            context.Response.OnStarting(() =>
            {
                if (context.Response.StatusCode is StatusCodes.Status302Found or StatusCodes.Status303SeeOther)
                {
                    context.Response.StatusCode = StatusCodes.Status201Created;
                }

                return Task.CompletedTask;
            });
        }

        return next(context);
    }
}
