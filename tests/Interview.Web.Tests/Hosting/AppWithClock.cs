using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hosting;

/// <summary>The app, for tests that move its clock.</summary>
public class AppWithClock : App
{
    private Uri? _address;

    public DateTimeOffset Now => Clock.GetUtcNow();

    public DateOnly Today => DateOnly.FromDateTime(Now.UtcDateTime);

    /// <summary>Undoes the moves of earlier tests.</summary>
    public void ResetClock() => Clock.Offset = TimeSpan.Zero;

    public void Pass(int days) => Pass(TimeSpan.FromDays(days));

    public void Pass(TimeSpan time) => Clock.Offset += time;

    /// <summary>Starts listening on a port for a real browser, and returns the URL.</summary>
    public Uri Listen()
    {
        if (_address is null)
        {
            UseKestrel(0);
            StartServer();
            var features = Services.GetRequiredService<IServer>().Features;
            _address = new(features.Get<IServerAddressesFeature>()!.Addresses.First());
        }

        return _address;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);

        // Otherwise, a browser would request an unpublished app's scripts and styles again for every page.
        builder.UseSetting("EnableStaticAssetsDevelopmentCaching", "true");
    }
}
