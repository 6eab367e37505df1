using System.Net.Sockets;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;

namespace Interview.Web.Site.Hosting;

/// <summary>Starts accepting requests.</summary>
internal static class ServerStartup
{
    private const string KestrelAssembly = "Microsoft.AspNetCore.Server.Kestrel.Core";

    /// <summary>Starts the server and prints the URLs that it listens on.</summary>
    /// <exception cref="SettingException">A URL is in use, not permitted, or invalid.</exception>
    public static async Task StartListening(this WebApplication app)
    {
        try
        {
            await app.StartAsync();
        }
        catch (Exception reason) when (DescribeBindError(reason) is { } problem)
        {
            throw new SettingException(
                $"{problem.TrimEnd('.')}. Choose another URL with --urls, such as http://localhost:5090.");
        }

        app.Configuration.PrintLine($"Storing data in {app.Configuration.GetDatabaseOptions().DescribeLocation()}.");
        var folders = app.Services.GetRequiredService<ContentSource>().Folders;
        app.Configuration.PrintLine($"Loading questions from {string.Join(" and ", folders)}.");
        foreach (var url in app.Urls)
        {
            // Browsers can't open a wildcard address.
            var browserUrl = url.Replace("[::]", "localhost", StringComparison.Ordinal)
                .Replace("0.0.0.0", "localhost", StringComparison.Ordinal);
            app.Configuration.PrintLine($"Interview is at {browserUrl} (Ctrl+C stops it).");
        }
    }

    /// <summary>One line explaining why the server can't bind to a URL, or null for any other failure.</summary>
    private static string? DescribeBindError(Exception reason) => reason switch
    {
        IOException or SocketException or FormatException => reason.Message,
        ArgumentOutOfRangeException { ParamName: "port" } => "The port must be a number from 0 to 65535",
        InvalidOperationException { Source: KestrelAssembly } => reason.Message.Split('\n', '\r')[0],
        _ => null,
    };
}
