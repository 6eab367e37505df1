namespace Interview.Web.Hosting;

/// <summary>What the app prints as it starts, whatever the log's level: as JSON, if the log is.</summary>
internal static class StartLines
{
    /// <summary>Prints a line.</summary>
    public static void Say(this IConfiguration configuration, string line) =>
        Console.WriteLine(Formatted(configuration, LogLevel.Information, line));

    /// <summary>Prints what's wrong, as an error.</summary>
    /// <param name="configuration">Null if the settings couldn't be read.</param>
    /// <param name="level">How bad it is.</param>
    /// <param name="line">The text.</param>
    public static void Complain(this IConfiguration? configuration, LogLevel level, string line) =>
        Console.Error.WriteLine(Formatted(configuration, level, line));

    private static string Formatted(IConfiguration? configuration, LogLevel level, string line) =>
        JsonLines.FormatterName.Equals(
            configuration?["Logging:Console:FormatterName"], StringComparison.OrdinalIgnoreCase)
            ? JsonLines.Of(level, "Interview", line)
            : line;
}
