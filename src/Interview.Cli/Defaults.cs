using Interview.Data;
using Microsoft.Extensions.Configuration;

namespace Interview.Cli;

/// <summary>What commands use where the command line does not say it.</summary>
internal sealed record Defaults
{
    /// <summary>The content folder.</summary>
    public string Content { get; init; } = "content";

    /// <summary>The content folder comes with the program, or null.</summary>
    public string? Shipped { get; init; }

    /// <summary>A line for the error stream, where people may expect another content folder.</summary>
    public string? Note { get; init; }

    /// <summary>
    /// Finds the database of the site in its settings, of which those given come last; null where the command line has
    /// to name a database.
    /// </summary>
    public Func<IReadOnlyList<string>, DatabaseOptions>? Database { get; init; }

    /// <summary>Loads the app's settings.</summary>
    public Func<IConfiguration> LoadConfiguration { get; init; } =
        () => new ConfigurationBuilder().AddEnvironmentVariables().Build();
}
