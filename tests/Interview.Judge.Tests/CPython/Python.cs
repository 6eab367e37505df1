using System.Diagnostics;
using System.Text.Json;

namespace Interview.Judge.Tests.CPython;

/// <summary>Runs a script that reads and writes JSON in CPython.</summary>
internal static class Python
{
    /// <summary>The version that the judge follows comes first.</summary>
    private static readonly string[] Programs = ["python3.11", "python3"];

    public static async Task<T> RunAsync<T>(string script, object input)
    {
        var cancel = TestContext.Current.CancellationToken;
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var files = Programs.SelectMany(_ => folders, (program, folder) => Path.Combine(folder, program));
        var python = files.FirstOrDefault(File.Exists);
        Assert.SkipWhen(python is null, "python3 (3.11 or later) isn't installed.");
        using var process = Process.Start(new ProcessStartInfo(python!, ["-I", "-c", script])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        await process.StandardInput.WriteAsync(JsonSerializer.Serialize(input));
        process.StandardInput.Close();
        return JsonSerializer.Deserialize<T>(await process.StandardOutput.ReadToEndAsync(cancel))!;
    }
}
