using System.Diagnostics;

namespace Interview.Benchmarks.Apps;

/// <summary>A program that does the same work with another library, named by an environment variable.</summary>
/// <param name="variable">
/// The environment variable with the program's path. If unset, the comparison is skipped.
/// </param>
internal sealed class Peer(string variable)
{
    private const long MaxBytes = 4_000_000_000;
    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(1);

    private readonly string? _program = Environment.GetEnvironmentVariable(variable);

    /// <summary>The reason that the comparison has no result.</summary>
    public string SkipReason => _program is null ? $"{variable} names no program" : "over 1 minute or 4 GB";

    /// <summary>
    /// Runs the program and returns its output as words, or null if it isn't configured or exceeds 1 minute or 4 GB.
    /// </summary>
    /// <exception cref="NotMeasuredException">The program is missing or fails.</exception>
    public async Task<string[]?> Run(IEnumerable<string> arguments, CancellationToken cancel)
    {
        if (_program is null)
        {
            return null;
        }

        using var process = Tool.Start(_program, arguments, []);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(cancel);
            var watch = Stopwatch.StartNew();
            while (!process.HasExited)
            {
                process.Refresh();
                if (watch.Elapsed > MaxTime || process.WorkingSet64 > MaxBytes)
                {
                    return null;
                }

                await Task.WhenAny(process.WaitForExitAsync(cancel), Task.Delay(100, cancel));
                cancel.ThrowIfCancellationRequested();
            }

            return process.ExitCode == 0
                ? (await output).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                : throw new NotMeasuredException(
                    $"{_program} failed: {await process.StandardError.ReadToEndAsync(cancel)}");
        }
        finally
        {
            Tool.End(process);
        }
    }
}
