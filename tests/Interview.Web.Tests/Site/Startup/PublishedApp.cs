using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Interview.Web.Tests.Site.Startup;

/// <summary>Locates the published app, which tests/run publishes once for all tests.</summary>
internal static class PublishedApp
{
    /// <summary>The folder that tests/run published to, or null outside tests/run.</summary>
    public static string? Ready { get; } =
        Environment.GetEnvironmentVariable("PUBLISHED_APP") is { Length: > 0 } folder ? folder : null;

    /// <summary>The folder of the published app.</summary>
    /// <param name="own">The folder to publish to when running outside tests/run.</param>
    public static async Task<string> Folder(string own)
    {
        if (Ready is not null)
        {
            return Ready;
        }

        // Reuse the existing build, and skip precompilation, which takes a minute and changes no served file.
        var configuration =
            typeof(PublishedApp).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        string[] arguments =
        [
            "publish", FindProject(), "--no-build", "-o", own,
            "-c", configuration, "-p:PublishReadyToRun=false", "-nr:false",
        ];
        using var publish = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { UseShellExecute = false, RedirectStandardOutput = true })!;
        var said = await publish.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await publish.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(publish.ExitCode == 0, said);
        return own;
    }

    private static string FindProject([CallerFilePath] string thisFile = "") =>
        Path.GetFullPath("../../../../../src/Interview.Web", thisFile);
}
