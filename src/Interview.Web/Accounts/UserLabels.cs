using Interview.Data.Accounts;

namespace Interview.Web.Accounts;

/// <summary>Labels that distinguish accounts.</summary>
internal static class UserLabels
{
    /// <summary>The email address, or else the end of the ID, since IDs from the same minute share a prefix.</summary>
    public static string GetDisplayName(UserSummary user) =>
        user.Account.Email ?? $"No email address (…{user.Account.Id.ToString()[^6..]})";

    /// <summary>Lists a user's sign-in methods, such as <c>Password, authenticator app, GitHub</c>.</summary>
    public static string DescribeSignInMethods(UserSummary user)
    {
        string?[] methods =
        [
            user.Account.PasswordHash is null ? null : "password",
            user.Passkeys switch { 0 => null, 1 => "passkey", var count => $"{count} passkeys" },
            .. user.Providers.Order(StringComparer.Ordinal),
            user.Account.TwoFactorEnabled ? "authenticator app" : null,
        ];
        return string.Join(", ", methods.OfType<string>()) is [var first, .. var rest]
            ? char.ToUpperInvariant(first) + rest
            : "No way to sign in yet";
    }
}
