using Interview.Web.Features.Operating.Users;

namespace Interview.Web.Hosting;

/// <summary>What <c>--help</c> prints.</summary>
internal static class CommandHelp
{
    /// <summary>Whether the arguments ask for it.</summary>
    public static bool IsAskedFor(string[] arguments) =>
        arguments is ["help", ..] || Array.Exists(arguments, word => word is "--help" or "-h" or "-?" or "/?");

    /// <summary>The help.</summary>
    public static string Text() => $"""
        Usage: dotnet Interview.Web.dll [COMMAND] [--KEY VALUE ...]

        Without a command, it runs the site. Settings are options, such as --urls http://localhost:5090.
        The manual lists them: /docs/operating on the site.

        Commands:
        {Line("backup FILE", "Copies the database while the site runs.")}
        {Line("restore FILE", "Replaces the database with a backup. Stop every node first.")}
        {Line("move CONNECTION", "Copies a SQLite database to an empty PostgreSQL database.")}
        {string.Join(Environment.NewLine, UserCommand.All.Select(Line))}
        """;

    private static string Line(UserCommand command) =>
        Line($"{command.Name} {(command.NeedsAddress ? "ADDRESS" : "[WORD]")}", command.Summary);

    private static string Line(string usage, string summary) => $"  {usage,-29}{summary}";
}
