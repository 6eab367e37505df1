namespace Interview.Web.Accounts.SigningIn;

/// <summary>Explains why a user is back on the sign-in page.</summary>
internal static class SignInErrors
{
    /// <summary>The message for the reason in the URL, or null if there is none.</summary>
    public static string? Describe(string? reason) => reason switch
    {
        "password" => "This site now requires a second factor. Sign in again to continue.",
        "provider" => "The other site didn't confirm who you are. Try again, or sign in another way.",
        "denied" => "The other site denied the sign-in. If you didn't cancel it, ask your administrator for access.",
        "company" => "This site requires you to sign in with your company account.",
        "expired" => "Your company sign-in has expired. Sign in again to continue.",
        "blocked" => "This account is blocked. Ask the people who run this site.",
        _ => null,
    };
}
