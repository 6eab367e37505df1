using Interview.EndToEnd.Tests.App;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Interview.EndToEnd.Tests.OtherBrowsers;

/// <summary>A site that a source links to.</summary>
internal sealed class OtherSite(WebApplication server, Uri address) : IAsyncDisposable
{
    public const string Title = "A source";

    public Uri Address => address;

    /// <summary>Starts a site that responds after a delay.</summary>
    public static async Task<OtherSite> Start(TimeSpan latency)
    {
        var address = ServerProcess.FreeAddress();
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls(address.ToString());
        var server = builder.Build();
        server.Run(async context =>
        {
            await Task.Delay(latency, context.RequestAborted);
            context.Response.ContentType = "text/html";
            await context.Response.WriteAsync($"<!DOCTYPE html><title>{Title}</title>", context.RequestAborted);
        });
        await server.StartAsync(TestContext.Current.CancellationToken);
        return new OtherSite(server, address);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => server.DisposeAsync();
}
