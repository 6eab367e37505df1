using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Interview.Web.Tests.Site.Startup;

/// <summary>The app as operators get it. tests/run publishes it once for all tests, and names the folder.</summary>
internal static class PublishedApp
{
    /// <summary>The folder that tests/run has named; null for tests that run by themselves.</summary>
    public static string? Ready { get; } =
        Environment.GetEnvironmentVariable("PUBLISHED_APP") is { Length: > 0 } folder ? folder : null;

    /// <summary>The folder of the published app.</summary>
    /// <param name="own">Where to publish it for a test that runs by itself.</param>
    /// <param name="thisFile">Leads to the project.</param>
    public static async Task<string> Folder(string own, [CallerFilePath] string thisFile = "")
    {
        if (Ready is not null)
        {
            return Ready;
        }

        // What is built already, and not compiled ahead of time: that takes a minute and changes no file that is sent.
        var configuration =
            typeof(PublishedApp).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        string[] arguments =
        [
            "publish", Path.GetFullPath("../../../../../src/Interview.Web", thisFile), "--no-build", "-o", own,
            "-c", configuration, "-p:PublishReadyToRun=false", "-nr:false",
        ];
        using var publish = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { UseShellExecute = false, RedirectStandardOutput = true })!;
        var said = await publish.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await publish.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(publish.ExitCode == 0, said);
        return own;
    }
}
