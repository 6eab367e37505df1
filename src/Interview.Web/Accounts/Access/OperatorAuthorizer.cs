using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Access;

/// <summary>
/// Decides who can view the app's status and manage its users: accounts that were made operators, and those whose email
/// addresses are in <c>Site:Operators</c>. Both need a confirmed address.
/// </summary>
public sealed class OperatorAuthorizer(IConfiguration configuration, UserManager<Account> accounts)
{
    private static readonly char[] Separators = [',', ';', ' '];

    /// <summary>The addresses in the setting.</summary>
    public IReadOnlyList<string> Addresses { get; } = ReadConfiguredEmails(configuration);

    /// <summary>The email addresses in the setting.</summary>
    internal static string[] ReadConfiguredEmails(IConfiguration configuration) =>
        configuration["Site:Operators"]?.Split(Separators, StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Whether a user is an operator. It queries the database, so changes apply immediately.</summary>
    internal async Task<bool> IsOperator(ClaimsPrincipal user) =>
        user.GetSignInId() is not null && await accounts.GetUserAsync(user) is { } account && IsOperator(account);

    /// <summary>Whether an account is an operator.</summary>
    internal bool IsOperator(Account account) =>
        account.BlockedAt is null && (account.IsOperator || IsConfigured(account));

    /// <summary>Determines whether <c>Site:Operators</c> lists the account's confirmed email address.</summary>
    internal bool IsConfigured(Account account) => account.HasConfirmedEmailIn(Addresses);
}
