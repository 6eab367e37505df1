using System.CommandLine;
using System.Diagnostics;
using Microsoft.Data.Sqlite;

// Cli.Run changes the current directory, which all threads share.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]

namespace Interview.Cli.Tests;

/// <summary>Runs the command line.</summary>
public static class Cli
{
    /// <summary>Runs a command in this process.</summary>
    public static async Task<CliResult> Run(string workingDirectory, params string[] arguments)
    {
        await using var output = new StringWriter();
        await using var error = new StringWriter();
        var previousDirectory = Environment.CurrentDirectory;
        Environment.CurrentDirectory = workingDirectory;
        try
        {
            var exitCode = await CommandLine.Create().Parse(arguments).InvokeAsync(
                new InvocationConfiguration { Output = output, Error = error }, TestContext.Current.CancellationToken);
            return new CliResult(exitCode, output.ToString(), error.ToString());
        }
        finally
        {
            Environment.CurrentDirectory = previousDirectory;

            // A process would close its database files on exit. No other test is running that this could disturb.
            SqliteConnection.ClearAllPools();
        }
    }

    /// <summary>Runs the built program as a separate process.</summary>
    public static Task<CliResult> RunProcess(string workingDirectory, params string[] arguments) =>
        RunProcessFrom(AppContext.BaseDirectory, workingDirectory, arguments);

    /// <summary>Runs a copy of the built program as a separate process.</summary>
    public static async Task<CliResult> RunProcessFrom(
        string programFolder, string workingDirectory, params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet")
        {
            WorkingDirectory = workingDirectory,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var program = Path.Combine(programFolder, "Interview.Cli.dll");
        foreach (var argument in (string[])["exec", program, .. arguments])
        {
            start.ArgumentList.Add(argument);
        }

        var cancellation = TestContext.Current.CancellationToken;
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync(cancellation);
        var error = process.StandardError.ReadToEndAsync(cancellation);
        await process.WaitForExitAsync(cancellation);
        return new CliResult(process.ExitCode, await output, await error);
    }
}

/// <summary>The result of a command, with the same line endings on every operating system.</summary>
public sealed record CliResult(int ExitCode, string Output, string Error)
{
    public string Output { get; init; } = Output.ReplaceLineEndings("\n");

    public string Error { get; init; } = Error.ReplaceLineEndings("\n");
}
