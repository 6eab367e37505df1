using System.CommandLine;
using Interview.Web.Site.Hosting;
using Interview.Web.Site.Operating.Users;

namespace Interview.Tool;

/// <summary>The commands that run the site, with every setting that the site takes.</summary>
internal static class SiteCommand
{
    private static readonly Option<string?> Content = new("--content")
    {
        Description = "The content folder, if not the questions that come with interview.",
        HelpName = "DIR",
    };

    private static readonly Argument<string> Address = new("ADDRESS")
    {
        Description = "The email address of the account, or its ID.",
    };

    private static readonly Argument<string> Word = new("WORD")
    {
        Description = "Part of an email address.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    /// <summary><c>serve</c>: runs the site until it is stopped.</summary>
    public static Command Serve()
    {
        var command = Create(
            "serve", "Runs the site. Takes its settings too, such as --urls http://localhost:5090.", RunSite);
        command.Add(Content);
        return command;
    }

    /// <summary>Creates the account commands, such as <c>users</c> and <c>reset-password</c>.</summary>
    public static IEnumerable<Command> CreateUserCommands() => UserCommand.All.Select(userCommand =>
    {
        var word = userCommand.NeedsAddress ? Address : Word;
        var command = Create(
            userCommand.Name,
            userCommand.Summary,
            arguments =>
                AppLauncher.Run([userCommand.Name, .. GetArguments(arguments, word)], SiteSettings.AddDefaults),
            word);
        command.Add(word);
        return command;
    });

    /// <summary>
    /// Returns the arguments after the command name. If the optional argument is omitted, the parser binds the first
    /// setting's key to it.
    /// </summary>
    private static string[] GetArguments(ParseResult arguments, Argument<string>? word) =>
        word is not null && arguments.GetValue(word) is { } first
            ? [first, .. arguments.UnmatchedTokens]
            : [.. arguments.UnmatchedTokens];

    private static Task<int> RunSite(ParseResult arguments)
    {
        var words = arguments.UnmatchedTokens.ToList();
        if (arguments.GetValue(Content) is { } folder)
        {
            words.Add($"--Content:Path={folder}");
        }

        return AppLauncher.Run([.. words], settings =>
        {
            SiteSettings.AddDefaults(settings);
            SiteSettings.Print(settings, arguments.InvocationConfiguration.Output);
        });
    }

    private static Command Create(
        string name, string description, Func<ParseResult, Task<int>> run, Argument<string>? first = null)
    {
        var command = new Command(name, description) { TreatUnmatchedTokensAsErrors = false };
        command.SetAction(async (arguments, _) =>
        {
            var words = GetArguments(arguments, first);
            var startsWithSetting = words.Length > 0 && words[0].StartsWith('-');
            var settings = startsWithSetting ? words : arguments.UnmatchedTokens;
            if (SiteSettings.FindUnknownArgument(settings) is { } unknown)
            {
                await arguments.InvocationConfiguration.Error.WriteLineAsync(
                    $"\"{unknown}\" isn't a setting. Write settings as --urls http://localhost:5090.",
                    CancellationToken.None);
                return 1;
            }

            return await run(arguments);
        });
        return command;
    }
}
