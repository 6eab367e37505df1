using System.Net.Mime;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components.Endpoints;

namespace Interview.Web.Site.Hosting;

/// <summary>Shows a page as it is now, with a notice, if it no longer has the form that was posted to it.</summary>
/// <remarks>Blazor answers such a request with a plain-text 400, which the error pages don't replace.</remarks>
internal sealed class MissingFormMiddleware(RequestDelegate next, IServiceScopeFactory scopes)
{
    public Task InvokeAsync(HttpContext context)
    {
        var isPage = context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
        if (isPage && HttpMethods.IsPost(context.Request.Method))
        {
            return PostForm(context);
        }

        return next(context);
    }

    private static bool IsRejectedByBlazor(HttpContext context) =>
        context.Response is { StatusCode: StatusCodes.Status400BadRequest, ContentType: MediaTypeNames.Text.Plain };

    private async Task PostForm(HttpContext context)
    {
        // In Development, Blazor also writes a message, which would start the response.
        var response = context.Response;
        var body = response.Body;
        using var buffer = new MemoryStream();
        response.Body = buffer;
        try
        {
            await next(context);
        }
        finally
        {
            response.Body = body;
        }

        if (IsRejectedByBlazor(context))
        {
            await RenderCurrentPage(context);
            return;
        }

        // Even an empty write would start the response, and keep an error page from replacing it.
        if (buffer.Length > 0)
        {
            buffer.Position = 0;
            await buffer.CopyToAsync(body, context.RequestAborted);
        }
    }

    private async Task RenderCurrentPage(HttpContext context)
    {
        context.Response.Clear();
        context.Response.StatusCode = StatusCodes.Status400BadRequest;
        context.Features.Set(new FormWarning("That didn't go through, because this page changed after you opened it."));
        DraftCleanupMiddleware.Keep(context);

        context.Request.Method = HttpMethods.Get;
        try
        {
            await scopes.InvokeInNewScope(context, next);
        }
        finally
        {
            context.Request.Method = HttpMethods.Post;
        }
    }
}
