using System.Collections.Frozen;
using Interview.Data;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Site.Hosting;

/// <summary>A command that takes one argument and runs against the app's configured database.</summary>
/// <param name="Usage">The message to print if the argument is missing.</param>
/// <param name="Work">Runs the command and returns the line to print.</param>
internal sealed record DatabaseCommand(string Usage, Func<DatabaseOptions, string, Task<string>> Work)
{
    public static readonly FrozenDictionary<string, DatabaseCommand> All = new Dictionary<string, DatabaseCommand>(
        StringComparer.Ordinal)
    {
        ["backup"] = new(
            "backup needs the name of the new file, such as backup /backup/interview.db.",
            async (database, file) => $"The backup is in {await DatabaseBackup.Write(database, file)}."),
        ["restore"] = new(
            "restore needs the name of the backup, such as restore /backup/interview.db.",
            async (database, file) => $"Backup restored. {await DatabaseBackup.Restore(database, file)}"),
        ["move"] = new(
            "move needs the empty PostgreSQL database, such as move \"Host=db.example;Database=interview\".",
            async (database, target) => $"All data copied. {await DatabaseMove.Run(database, target)}"),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Runs the command, or prints a one-line error.</summary>
    /// <returns>The exit code.</returns>
    /// <exception cref="SettingException">The argument is missing.</exception>
    public async Task<int> Run(IConfiguration settings, string? argument)
    {
        if (argument is null)
        {
            throw new SettingException(Usage);
        }

        try
        {
            Console.WriteLine(await Work(settings.GetDatabaseOptions(), argument));
            return 0;
        }
        catch (DatabaseUnavailableException reason)
        {
            await Console.Error.WriteLineAsync(reason.Message);
            return 1;
        }
    }
}
