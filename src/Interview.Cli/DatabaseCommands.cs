using System.CommandLine;
using Interview.Data;

namespace Interview.Cli;

/// <summary>The <c>backup</c>, <c>restore</c>, and <c>move</c> commands for the database.</summary>
internal sealed class DatabaseCommands(Defaults defaults)
{
    /// <summary><c>backup</c>: copies the database while the site runs.</summary>
    public Command CreateBackup() => Create(
        "backup",
        "Backs up the database, even while the site is running.",
        new Argument<string>("FILE") { Description = "The new file." },
        async (database, file) => $"Backup saved to {await DatabaseBackup.Write(database, file)}.");

    /// <summary><c>restore</c>: replaces the database with a backup.</summary>
    public Command CreateRestore() => Create(
        "restore",
        "Replaces the database with a backup. Stop the site first.",
        new Argument<string>("FILE") { Description = "The backup." },
        async (database, file) => $"Backup restored. {await DatabaseBackup.Restore(database, file)}");

    /// <summary><c>move</c>: copies a SQLite database into PostgreSQL.</summary>
    public Command CreateMove() => Create(
        "move",
        "Copies a SQLite database into an empty PostgreSQL database. Stop the site first.",
        new Argument<string>("TARGET") { Description = "The PostgreSQL connection string." },
        async (database, target) => $"All data copied. {await DatabaseMove.Run(database, target)}");

    /// <summary>Creates a database command that takes one argument.</summary>
    /// <param name="argument">The command's argument.</param>
    /// <param name="run">Runs the command and returns the line to print.</param>
    private Command Create(
        string name, string description, Argument<string> argument, Func<DatabaseOptions, string, Task<string>> run)
    {
        var option = new DatabaseOption(defaults);
        var command = new Command(name, description) { argument };
        option.AddTo(command);
        command.SetAction(arguments =>
        {
            var console = arguments.InvocationConfiguration;
            try
            {
                console.Output.WriteLine(
                    run(option.Resolve(arguments), arguments.GetRequiredValue(argument)).GetAwaiter().GetResult());
                return ExitCode.Done;
            }
            catch (DatabaseUnavailableException reason)
            {
                console.Error.WriteLine(reason.Message);
                return ExitCode.Failed;
            }
        });
        return command;
    }
}
