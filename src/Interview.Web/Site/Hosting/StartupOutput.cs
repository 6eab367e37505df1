namespace Interview.Web.Site.Hosting;

/// <summary>Prints startup messages regardless of the log level, as JSON if the log uses JSON.</summary>
internal static class StartupOutput
{
    /// <summary>Prints a line.</summary>
    public static void PrintLine(this IConfiguration configuration, string line) =>
        Console.WriteLine(Format(configuration, LogLevel.Information, line));

    /// <summary>Prints a problem to standard error.</summary>
    /// <param name="configuration">Null if the settings couldn't be read.</param>
    /// <param name="level">The severity.</param>
    public static void PrintError(this IConfiguration? configuration, LogLevel level, string line) =>
        Console.Error.WriteLine(Format(configuration, level, line));

    private static string Format(IConfiguration? configuration, LogLevel level, string line)
    {
        var formatterName = configuration?["Logging:Console:FormatterName"];
        if (JsonLinesFormatter.FormatterName.Equals(formatterName, StringComparison.OrdinalIgnoreCase))
        {
            return JsonLinesFormatter.Format(level, "Interview", line);
        }

        return line;
    }
}
