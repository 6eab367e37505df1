using Interview.Data.Accounts;
using Interview.Playback.Drawing;

namespace Interview.Web.Accounts;

/// <summary>Labels that distinguish accounts.</summary>
internal static class UserLabels
{
    /// <summary>The email address, or else the end of the ID, since IDs from the same minute share a prefix.</summary>
    public static string GetDisplayName(UserSummary user) =>
        user.Account.Email ?? $"No email address (…{user.Account.Id.ToString()[^6..]})";

    /// <summary>Lists a user's sign-in methods, such as <c>Password, GitHub, authenticator app</c>.</summary>
    public static string DescribeSignInMethods(UserSummary user)
    {
        var methods = new List<string>();
        if (user.Account.PasswordHash is not null)
        {
            methods.Add("password");
        }

        if (user.Passkeys > 0)
        {
            methods.Add(user.Passkeys == 1 ? "passkey" : $"{user.Passkeys} passkeys");
        }

        methods.AddRange(user.Providers.Order(StringComparer.Ordinal));
        if (user.Account.TwoFactorEnabled)
        {
            methods.Add("authenticator app");
        }

        var text = string.Join(", ", methods);
        return text.Length == 0 ? "No way to sign in yet" : Prose.Capitalize(text);
    }
}
