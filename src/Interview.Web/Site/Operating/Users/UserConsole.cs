using System.Globalization;
using System.Text;
using Interview.Data.Accounts;
using Interview.Web.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Passwords;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.PersonalData;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Site.Operating.Users;

/// <summary>Implements the account management commands. Each method returns an exit code.</summary>
public sealed class UserConsole(
    Stream output,
    TextWriter errors,
    UserOperations operations,
    UserDirectory users,
    UserManager<Account> accounts,
    OperatorAuthorizer operators,
    IServiceProvider services)
{
    /// <summary>Prints a line for each account, with tabs between its columns.</summary>
    internal async Task<int> List(string words)
    {
        await Print("ID\taddress\tlast seen\tsigns in with\tstatus");
        foreach (var user in await users.Search(new UserSearch { Words = words }, 0, int.MaxValue))
        {
            var account = user.Account;
            var seen = user.SeenAt?.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
            var status = DescribeStatus(account);
            await Print(
                $"{account.Id}\t{account.Email ?? "-"}\t{seen ?? "-"}\t"
                + $"{UserLabels.DescribeSignInMethods(user)}\t{status}");
        }

        return 0;
    }

    /// <summary>Creates an account.</summary>
    public async Task<int> Add(string address)
    {
        if (EmailAddress.Parse(address) is not { } email)
        {
            return await Fail($"\"{address}\" isn't an email address.");
        }

        return await operations.Add(email, by: null) switch
        {
            string passwordUrl => await PrintLink(passwordUrl),
            AccountRefusal.EmailTaken => await Fail($"{email} already has an account."),
            Refusal refusal => await Fail(refusal.Message),
        };
    }

    /// <summary>Applies an action to the account with the given email address or ID.</summary>
    internal async Task<int> Apply(UserAction action, string emailOrId)
    {
        var account = await FindAccount(emailOrId);
        if (account is null)
        {
            return await Fail($"No account has the email address {emailOrId}.");
        }

        if (action == UserAction.RemoveOperator && operators.IsConfigured(account))
        {
            return await Fail($"Site:Operators names {account.Email}. Remove it from that setting first.");
        }

        var result = await operations.Apply(action, account.Id, by: null);
        if (result is Refusal refusal)
        {
            var isDeleted = refusal is Refusal.NotFound;
            return await Fail(isDeleted ? $"The account {emailOrId} no longer exists." : refusal.Message);
        }

        switch (action)
        {
            case UserAction.Export:
                await DataExportEndpoints.WriteJson(services, account.Id, output);
                return 0;
            case UserAction.ResetPassword:
                return await PrintLink(await services.GetRequiredService<PasswordReset>().CreateResetUrl(account));
            case UserAction.ResetSecondFactor:
                await RemoveSecondFactor(account);
                break;
        }

        await Print(UserActionLabels.DescribeOutcome(action, emailOrId));
        return 0;
    }

    private string DescribeStatus(Account account)
    {
        if (account.BlockedAt is not null)
        {
            return "blocked";
        }

        return operators.IsOperator(account) ? "operator" : "user";
    }

    private Task<Account?> FindAccount(string emailOrId) =>
        Guid.TryParse(emailOrId, out _) ? accounts.FindByIdAsync(emailOrId) : accounts.FindByEmailAsync(emailOrId);

    private async Task RemoveSecondFactor(Account account)
    {
        foreach (var passkey in await accounts.GetPasskeysAsync(account))
        {
            await accounts.RemovePasskeyAsync(account, passkey.CredentialId);
        }

        await accounts.SetTwoFactorEnabledAsync(account, false);
        await accounts.ResetAuthenticatorKeyAsync(account);
    }

    private async Task<int> PrintLink(string relativeUrl)
    {
        var site = services.GetRequiredService<SiteUrl>().Address;
        await Print("Give this link to the account's owner. It works once, within three hours.");
        await Print(site is null ? relativeUrl : new Uri(site, relativeUrl).AbsoluteUri);
        return 0;
    }

    private ValueTask Print(string line) => output.WriteAsync(Encoding.UTF8.GetBytes(line + Environment.NewLine));

    private async Task<int> Fail(string line)
    {
        await errors.WriteLineAsync(line);
        return 1;
    }
}
