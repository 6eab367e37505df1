using System.ComponentModel;
using System.Diagnostics;
using Interview.Data.Startup;

namespace Interview.Data.Backups;

/// <summary>Runs PostgreSQL's client tools, such as pg_dump, against a database.</summary>
internal sealed class PostgreSqlTools(PostgreSqlServer server)
{
    /// <summary>Runs a program and waits for it to exit.</summary>
    /// <exception cref="DatabaseUnavailableException">The program is missing or failed.</exception>
    public async Task Run(string program, IEnumerable<string> arguments, CancellationToken cancel)
    {
        using var environment = new LibpqEnvironment(server);
        using var process = Start(program, arguments, environment);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(cancel);
            var errors = await process.StandardError.ReadToEndAsync(cancel);
            await output;
            await process.WaitForExitAsync(cancel);
            if (process.ExitCode != 0)
            {
                throw new DatabaseUnavailableException(
                    $"{program} failed, and {server} is unchanged: {errors.Trim().ReplaceLineEndings(" ")}");
            }
        }
        catch (OperationCanceledException)
        {
            process.Kill();
            throw;
        }
    }

    private static Process Start(string program, IEnumerable<string> arguments, LibpqEnvironment environment)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        foreach (var (name, value) in environment.Variables.Where(variable => variable.Value is not null))
        {
            start.Environment[name] = value;
        }

        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception reason)
        {
            throw new DatabaseUnavailableException(
                $"{program} is missing: install PostgreSQL's client programs, such as the package postgresql-client, "
                + "at the server's version or later.",
                reason);
        }
    }
}
