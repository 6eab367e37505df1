using System.Globalization;
using System.Text.Json;
using Interview.Questions;
using Interview.Web.Shared.Configuration;
using Interview.Web.Simulations.Widgets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Simulations.Embedding;

/// <summary>Endpoints for third-party sites. They aren't app pages, because those set cookies.</summary>
internal static class EmbedEndpoints
{
    private const int DefaultWidth = 720;

    /// <summary>The stage is unreadable in less space.</summary>
    private const int MinWidth = 280;
    private const int MinHeight = 400;

    private static readonly Type DocumentComponent = typeof(FramedDocument);

    private static readonly JsonSerializerOptions SnakeCaseOptions =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public static void MapEmbedding(this IEndpointRouteBuilder routes)
    {
        var frames = routes.MapGroup("/embed").WithMetadata(new FramePolicyAttribute(FrameRole.Framed))
            .ExcludeFromDescription();
        frames.MapGet("/scenarios/{name}", RenderFrame);
        frames.MapGet(WidgetEndpoints.Route, GetWidgetFrames);
        frames.MapGet("/sandbox", RenderFrame);
        routes.MapGet("/oembed", GetOEmbed).ExcludeFromDescription();
    }

    private static RazorComponentResult RenderFrame(HttpRequest request, QuestionBank bank)
    {
        var embed = Embed.Parse(request.Path + request.QueryString, bank);
        return new RazorComponentResult(DocumentComponent, new { Embed = embed })
        {
            StatusCode = embed is null ? StatusCodes.Status404NotFound : StatusCodes.Status200OK,
        };
    }

    private static Task<IResult> GetWidgetFrames(string slug, HttpContext context)
    {
        context.Response.Headers.AccessControlAllowOrigin = "*"; // A sandboxed frame has no origin.
        return WidgetEndpoints.GetFrames(slug, context, EmbedCustomization.FromQuery(context.Request.Query).Renamer);
    }

    /// <summary>Responds as specified at oembed.com. The URL is only parsed, never fetched.</summary>
    private static IResult GetOEmbed(HttpRequest request, QuestionBank bank, SiteUrl site)
    {
        if (request.Query["format"].FirstOrDefault() is not (null or "json"))
        {
            return TypedResults.Text("The only format is json.", statusCode: StatusCodes.Status501NotImplemented);
        }

        var home = new Uri(site.ToAbsolute("/", request));
        var embed = FindEmbed(request.Query["url"], home, bank);
        if (embed is null)
        {
            return CreateNotFound("The url must point to a scenario or the sandbox on this site.");
        }

        var width = GetCappedSize(request.Query["maxwidth"], DefaultWidth);
        var height = GetCappedSize(request.Query["maxheight"], embed.Height);
        if (width < MinWidth || height < MinHeight)
        {
            return CreateNotFound($"A run needs at least {MinWidth} by {MinHeight} pixels.");
        }

        var response = new
        {
            Version = "1.0",
            Type = "rich",
            embed.Title,
            ProviderName = "Interview",
            ProviderUrl = home.AbsoluteUri,
            Html = embed.BuildHtml(site.ToAbsolute(embed.Address, request), width, height),
            Width = width,
            Height = height,
        };
        return TypedResults.Json(response, SnakeCaseOptions);
    }

    private static Embed? FindEmbed(string? address, Uri home, QuestionBank bank)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url))
        {
            return null;
        }

        var isOnThisSite = url.Scheme is "http" or "https" && url.Authority == home.Authority;
        return isOnThisSite ? Embed.Parse(url.PathAndQuery, bank) : null;
    }

    private static int GetCappedSize(string? maxText, int defaultSize)
    {
        if (int.TryParse(maxText, NumberStyles.None, CultureInfo.InvariantCulture, out var max) && max > 0)
        {
            return Math.Min(max, defaultSize);
        }

        return defaultSize;
    }

    private static ContentHttpResult CreateNotFound(string reason) =>
        TypedResults.Text(reason, statusCode: StatusCodes.Status404NotFound);
}
