using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Interviews.Speech;

/// <summary>A fake OpenAI audio server on loopback that echoes its input.</summary>
internal sealed class AudioServer : IAsyncDisposable
{
    private readonly WebApplication _site;

    public AudioServer()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        _site = builder.Build();
        _site.MapPost("/v1/audio/transcriptions", Transcribe);
        _site.MapPost("/v1/deployments/stt/audio/transcriptions", Transcribe);
        _site.Start();
    }

    public string Address => $"{_site.Urls.Single()}/v1";

    /// <summary>The response to send instead of the normal one, if any.</summary>
    public IResult? Fault { get; set; }

    public IFormCollection? LastForm { get; private set; }

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    private async Task<IResult> Transcribe(HttpRequest request, CancellationToken aborted)
    {
        var form = await request.ReadFormAsync(aborted);
        LastForm = form;
        var file = form.Files["file"]!;
        var text = $" {request.Headers.Authorization}, {form["model"]}, {file.FileName}, {file.Length} bytes\n";
        return Fault ?? Results.Json(new { text });
    }
}
