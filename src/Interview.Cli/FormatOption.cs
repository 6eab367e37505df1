using System.CommandLine;
using Interview.Exchange;

namespace Interview.Cli;

/// <summary>The file format, given by <c>--format</c> or inferred from the file extension.</summary>
internal static class FormatOption
{
    /// <summary>Creates the <c>--format</c> option.</summary>
    public static Option<string?> Create()
    {
        var option = new Option<string?>("--format")
        {
            Description = "The format, if the file extension doesn't identify it.",
            HelpName = "NAME",
        };
        option.AcceptOnlyFromAmong([.. ExchangeFormats.Names]);
        return option;
    }

    /// <summary>Returns a file's format, or prints an error and returns null if it's unknown.</summary>
    /// <param name="option">The option that names the format.</param>
    public static string? Resolve(ParseResult arguments, Option<string?> option, string file)
    {
        var format = arguments.GetValue(option) ?? ExchangeFormats.OfFile(file);
        if (format is null)
        {
            arguments.InvocationConfiguration.Error.WriteLine(
                $"The extension of \"{file}\" doesn't identify the format. Specify it with --format.");
        }

        return format;
    }
}
