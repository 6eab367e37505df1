using System.Collections.Immutable;
using Interview.Data;
using Interview.Data.Accounts;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Hosting;

namespace Interview.Web.Site.Operating.Users;

/// <summary>An account management command, shared by the app and the .NET tool.</summary>
/// <param name="Name">The command's name.</param>
/// <param name="Summary">What it does, for the help.</param>
/// <param name="Work">Runs the command with its argument and returns the exit code.</param>
public sealed record UserCommand(string Name, string Summary, Func<UserConsole, string, Task<int>> Work)
{
    public static readonly ImmutableArray<UserCommand> All =
    [
        new("users",
            "Lists the accounts, or those with WORD in their email address.", (users, word) => users.List(word))
        {
            NeedsAddress = false,
        },
        new("add-user",
            "Creates an account, and prints a link to choose its password.", (users, email) => users.Add(email)),
        CreateForAction(
            "confirm-user", "Vouches that an account belongs to its email address's owner.", UserAction.ConfirmEmail),
        CreateForAction("make-operator", "Makes a confirmed account an operator.", UserAction.MakeOperator),
        CreateForAction("remove-operator", "Makes an operator an ordinary user.", UserAction.RemoveOperator),
        CreateForAction("block-user", "Signs an account out, and keeps it from signing in.", UserAction.Block),
        CreateForAction("unblock-user", "Lets a blocked account sign in again.", UserAction.Unblock),
        CreateForAction("sign-out-user", "Ends all of an account's sessions.", UserAction.SignOut),
        CreateForAction("export-user", "Prints all of an account's data as JSON.", UserAction.Export),
        CreateForAction("delete-user", "Deletes an account and all of its data, permanently.", UserAction.Delete),
        CreateForAction(
            "reset-password", "Prints a link to choose a new password for an account.", UserAction.ResetPassword),
        CreateForAction(
            "reset-second-factor",
            "Removes an account's authenticator app and passkeys.",
            UserAction.ResetSecondFactor),
    ];

    /// <summary>Whether the command requires an email address argument.</summary>
    public bool NeedsAddress { get; private init; } = true;

    /// <summary>Builds the app without starting it, and runs the command.</summary>
    /// <returns>The exit code.</returns>
    /// <exception cref="SettingException">The address is missing.</exception>
    internal async Task<int> Run(WebApplicationBuilder builder, string? argument)
    {
        if (argument is null && NeedsAddress)
        {
            throw new SettingException(
                $"{Name} needs the email address of the account, such as {Name} ada@example.org.");
        }

        // Log to standard error, because the output may be redirected to a file.
        builder.Logging.AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
        builder.AddInterview();
        await using var app = builder.Build();
        await app.Services.PrepareInterviewDatabase();
        await using var scope = app.Services.CreateAsyncScope();
        await using var output = Console.OpenStandardOutput();
        var users = ActivatorUtilities.CreateInstance<UserConsole>(scope.ServiceProvider, output, Console.Error);
        return await Work(users, argument ?? "");
    }

    private static UserCommand CreateForAction(string name, string summary, UserAction action) =>
        new(name, summary, (users, emailOrId) => users.Apply(action, emailOrId));
}
