using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>Validates and resolves a Compose file with <c>docker-compose config</c>, which needs no engine.</summary>
internal static class ComposeFile
{
    /// <summary>Returns the environment variables of each service.</summary>
    /// <param name="file">The file's path in <c>src/deploy</c>.</param>
    /// <param name="settings">The text of the <c>.env</c> file next to it, or null for no file.</param>
    public static async Task<Dictionary<string, Dictionary<string, string>>> ReadEnvironments(
        string file, string? settings) => (await ReadServices(file, settings)).ToDictionary(
            service => service.Key,
            service => service.Value!["environment"]?.Deserialize<Dictionary<string, string>>() ?? [],
            StringComparer.Ordinal);

    /// <summary>Returns the services by name.</summary>
    /// <inheritdoc cref="ReadEnvironments" path="/param"/>
    public static async Task<JsonObject> ReadServices(string file, string? settings)
    {
        var program = InstalledProgram.Require("docker-compose");

        // Work on a copy, because the clone may have a real .env file.
        var folder = Directory.CreateTempSubdirectory("interview-compose-");
        try
        {
            var copy = Path.Combine(folder.FullName, "compose.yaml");
            File.Copy(Path.Combine(Repository.Deploy, file), copy);
            if (settings is not null)
            {
                await File.WriteAllTextAsync(Path.Combine(folder.FullName, ".env"), settings);
            }

            return JsonNode.Parse(await RunConfig(program, copy))!["services"]!.AsObject();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<string> RunConfig(string program, string file)
    {
        using var process = Process.Start(new ProcessStartInfo(program, ["--file", file, "config", "--format", "json"])
        {
            Environment = { ["POSTGRES_PASSWORD"] = "password" },
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var errors = process.StandardError.ReadToEndAsync();
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, await errors);
        return output;
    }
}
