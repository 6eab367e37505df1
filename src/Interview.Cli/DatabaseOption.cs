using System.CommandLine;
using Interview.Data;

namespace Interview.Cli;

/// <summary>The options shared by database commands: the connection string and the provider.</summary>
internal sealed class DatabaseOption(Defaults defaults)
{
    private readonly Option<string> _connection = new("--database")
    {
        Description = "The connection string, as in ConnectionStrings:Interview.",
        HelpName = "CONNECTION",
        Required = defaults.Database is null,
    };

    private readonly Option<DatabaseProvider> _provider = new("--provider")
    {
        Description = "The database provider.",
        DefaultValueFactory = defaults.Database is null ? _ => DatabaseProvider.Sqlite : null,
    };

    /// <summary>Adds the options to a command, and lets it accept site settings if the host has them.</summary>
    public void AddTo(Command command)
    {
        command.Add(_connection);
        command.Add(_provider);
        command.TreatUnmatchedTokensAsErrors = defaults.Database is null;
    }

    /// <summary>Returns the database specified on the command line, or else the site's database.</summary>
    /// <exception cref="DatabaseUnavailableException">The settings don't specify a valid database.</exception>
    public DatabaseOptions Resolve(ParseResult arguments) => defaults.Database is { } find
        ? find([.. arguments.UnmatchedTokens, .. ToSettings(arguments)])
        : new DatabaseOptions(arguments.GetValue(_provider), arguments.GetRequiredValue(_connection));

    /// <summary>Converts the options to site settings. A database without a provider is a SQLite file.</summary>
    private IEnumerable<string> ToSettings(ParseResult arguments)
    {
        var connection = arguments.GetValue(_connection);
        if (connection is not null)
        {
            yield return $"--ConnectionStrings:Interview={connection}";
        }

        if (connection is not null || arguments.GetResult(_provider) is { Implicit: false })
        {
            yield return $"--Database:Provider={arguments.GetValue(_provider)}";
        }
    }
}
