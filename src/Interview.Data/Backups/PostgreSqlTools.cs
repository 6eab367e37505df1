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
        await Run(program, arguments, environment.Variables, output => output.ReadToEndAsync(cancel), cancel);
    }

    /// <summary>Has pg_restore convert a backup to a SQL script, which is read as it comes and never stored.</summary>
    /// <exception cref="DatabaseUnavailableException">The program is missing, or the script is incomplete.</exception>
    public Task ReadScript(IEnumerable<string> arguments, Func<TextReader, Task> read, CancellationToken cancel) =>
        Run("pg_restore", ["--file=-", .. arguments], variables: [], read, cancel);

    private async Task Run(
        string program,
        IEnumerable<string> arguments,
        Dictionary<string, string?> variables,
        Func<TextReader, Task> readOutput,
        CancellationToken cancel)
    {
        using var process = Start(program, arguments, variables);
        try
        {
            var errors = process.StandardError.ReadToEndAsync(cancel);
            await readOutput(process.StandardOutput);
            await process.WaitForExitAsync(cancel);
            if (process.ExitCode != 0)
            {
                throw new DatabaseUnavailableException(
                    $"{program} failed, and {server} is unchanged: {Explain(await errors)}");
            }
        }
        finally
        {
            // It's still running if its output wasn't read to the end.
            process.Kill();
        }
    }

    private static string Explain(string errors)
    {
        var reason = errors.Trim().ReplaceLineEndings(" ");
        if (!reason.Contains("unsupported version", StringComparison.Ordinal))
        {
            return reason;
        }

        return $"{reason}. A later version of pg_dump wrote this backup. Restore it with the release that made it, "
            + "or install that version of PostgreSQL's client programs.";
    }

    private static Process Start(string program, IEnumerable<string> arguments, Dictionary<string, string?> variables)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            StandardOutputEncoding = RestoreScript.Bytes,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        foreach (var (name, value) in variables.Where(variable => variable.Value is not null))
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
