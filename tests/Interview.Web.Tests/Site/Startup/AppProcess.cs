using System.Diagnostics;

namespace Interview.Web.Tests.Site.Startup;

/// <summary>Starts the app as a separate process from an unrelated working directory.</summary>
internal static class AppProcess
{
    /// <summary>The published app where there is one, since it starts sooner.</summary>
    public static string Program { get; } =
        Path.Combine(PublishedApp.Ready ?? AppContext.BaseDirectory, "Interview.Web.dll");

    public static Process Start(string program, params string[] arguments) =>
        Process.Start(CreateStartInfo(program, arguments))!;

    /// <summary>Prepares to start the app without any of this process's settings.</summary>
    public static ProcessStartInfo CreateStartInfo(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", ["exec", program, .. arguments])
        {
            WorkingDirectory = Path.GetPathRoot(program),
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var name in start.Environment.Keys.Where(IsSetting).ToList())
        {
            start.Environment.Remove(name);
        }

        return start;
    }

    /// <summary>Waits for the app to print its URL.</summary>
    public static async Task<Uri> Address(Process app)
    {
        const string Sign = "Interview is at ";
        while (await app.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken) is { } line)
        {
            if (line.StartsWith(Sign, StringComparison.Ordinal))
            {
                return new Uri(line[Sign.Length..].Split(' ')[0]);
            }
        }

        throw new InvalidOperationException("The app ended before it said where it is.");
    }

    private static bool IsSetting(string name) =>
        name.StartsWith("ASPNETCORE_", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("ConnectionStrings__", StringComparison.OrdinalIgnoreCase)
        || string.Equals(name, "DOTNET_ENVIRONMENT", StringComparison.OrdinalIgnoreCase);
}
