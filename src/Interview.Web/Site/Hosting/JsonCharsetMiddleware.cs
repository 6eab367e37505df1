using System.Text;
using Microsoft.Net.Http.Headers;

namespace Interview.Web.Site.Hosting;

/// <summary>Unquotes a JSON request's charset, and refuses an unknown one. Binding would throw for both.</summary>
internal sealed class JsonCharsetMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        if (!request.HasJsonContentType()
            || request.GetTypedHeaders().ContentType is not { Charset.HasValue: true } type)
        {
            return next(context);
        }

        if (FindEncoding(HeaderUtilities.RemoveQuotes(type.Charset).ToString()) is not { } encoding)
        {
            context.Response.StatusCode = StatusCodes.Status415UnsupportedMediaType;
            return Task.CompletedTask;
        }

        type.Encoding = encoding;
        request.ContentType = type.ToString();
        return next(context);
    }

    private static Encoding? FindEncoding(string charset)
    {
        try
        {
            return Encoding.GetEncoding(charset);
        }
        catch (Exception reason) when (reason is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }
}
