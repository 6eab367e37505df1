using Interview.Data;
using Interview.Web.Features.Accounts.Emails;

namespace Interview.Web.Features.Accounts.Passwords;

/// <summary><c>reset-password ADDRESS</c>: lets an operator help somebody where the app sends no mails.</summary>
internal static class ResetCommand
{
    public const string Name = "reset-password";

    /// <summary>What to say where the address is missing.</summary>
    public const string Usage =
        "reset-password needs the email address of the account, such as reset-password ada@example.org.";

    /// <summary>Prints a link behind which the owner of an account chooses a new password.</summary>
    /// <returns>The exit code: 0, or 1 where no account has the address.</returns>
    public static async Task<int> PrintResetLink(this WebApplication app, string address)
    {
        await app.Services.PrepareInterviewDatabase();
        await using var scope = app.Services.CreateAsyncScope();
        if (await scope.ServiceProvider.GetRequiredService<PasswordReset>().PageFor(address) is not { } page)
        {
            await Console.Error.WriteLineAsync($"No account has the address {address}.");
            return 1;
        }

        var site = app.Services.GetRequiredService<SiteAddress>().Address;
        Console.WriteLine("Give this link to the owner of the account. It works once, within three hours.");
        Console.WriteLine(site is null ? page : new Uri(site, page).AbsoluteUri);
        return 0;
    }
}
