using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Primitives;

namespace Interview.Web.Tests.Hiring;

/// <summary>A webhook receiver on loopback.</summary>
internal sealed class WebhookReceiver : IAsyncDisposable
{
    private readonly WebApplication _site;
    private readonly Channel<(string Body, IHeaderDictionary Headers)> _messages =
        Channel.CreateUnbounded<(string Body, IHeaderDictionary Headers)>();

    public WebhookReceiver()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        _site = builder.Build();
        _site.MapPost("/hook", async (HttpRequest request) =>
        {
            using var reader = new StreamReader(request.Body);
            var headers = new Dictionary<string, StringValues>(request.Headers, StringComparer.OrdinalIgnoreCase);
            _messages.Writer.TryWrite((await reader.ReadToEndAsync(), new HeaderDictionary(headers)));
            request.HttpContext.Response.Headers.RetryAfter = RetryAfter;
            return Results.StatusCode(Status);
        });
        _site.Start();
    }

    public string Address => $"{_site.Urls.Single()}/hook";

    public int Status { get; init; } = StatusCodes.Status204NoContent;

    public string? RetryAfter { get; init; }

    public bool IsEmpty => _messages.Reader.Count == 0;

    /// <summary>Waits for the next message.</summary>
    public async Task<(string Body, IHeaderDictionary Headers)> Next()
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        late.CancelAfter(TimeSpan.FromMinutes(2));
        return await _messages.Reader.ReadAsync(late.Token);
    }

    public ValueTask DisposeAsync() => _site.DisposeAsync();
}
