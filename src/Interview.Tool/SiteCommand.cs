using System.CommandLine;
using Interview.Web.Features.Accounts.Passwords;
using Interview.Web.Features.Accounts.SecondFactors;
using Interview.Web.Hosting;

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
        Description = "The email address of the account.",
    };

    /// <summary><c>serve</c>: runs the site until it is stopped.</summary>
    public static Command Serve()
    {
        var command = Create(
            "serve", "Runs the site. Takes its settings too, such as --urls http://localhost:5090.", RunSite);
        command.Add(Content);
        return command;
    }

    /// <summary><c>reset-password</c>: helps the owner of an account where the site sends no emails.</summary>
    public static Command ResetPassword() => OnAccount(
        ResetCommand.Name, "Prints a link behind which the owner of an account chooses a new password.");

    /// <summary><c>reset-second-factor</c>: helps the owner of an account who lost theirs.</summary>
    public static Command ResetSecondFactor() => OnAccount(
        FactorResetCommand.Name, "Removes the authenticator app and the passkeys of an account.");

    private static Command OnAccount(string name, string description)
    {
        var command = Create(name, description, arguments => Launch.Run(
            [name, arguments.GetRequiredValue(Address), .. arguments.UnmatchedTokens], SiteSettings.Complete));
        command.Add(Address);
        return command;
    }

    private static Task<int> RunSite(ParseResult arguments)
    {
        string[] chosen = arguments.GetValue(Content) is { } folder ? [$"--Content:Path={folder}"] : [];
        return Launch.Run([.. arguments.UnmatchedTokens, .. chosen], settings =>
        {
            SiteSettings.Complete(settings);
            SiteSettings.Print(settings, arguments.InvocationConfiguration.Output);
        });
    }

    private static Command Create(string name, string description, Func<ParseResult, Task<int>> run)
    {
        var command = new Command(name, description) { TreatUnmatchedTokensAsErrors = false };
        command.SetAction(async (arguments, _) =>
        {
            if (SiteSettings.Stray(arguments.UnmatchedTokens) is not { } word)
            {
                return await run(arguments);
            }

            await arguments.InvocationConfiguration.Error.WriteLineAsync(
                $"\"{word}\" is no setting. Write settings as --urls http://localhost:5090.");
            return 1;
        });
        return command;
    }
}
