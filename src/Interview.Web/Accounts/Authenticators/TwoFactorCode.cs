namespace Interview.Web.Accounts.Authenticators;

/// <summary>Normalizes the codes that users type.</summary>
internal static class TwoFactorCode
{
    private const int AppDigits = 6;

    /// <summary>Removes the whitespace that apps and users add.</summary>
    public static string Normalize(string? typed) =>
        string.Concat((typed ?? "").Where(letter => !char.IsWhiteSpace(letter))).ToUpperInvariant();

    /// <summary>Whether the code is from an authenticator app. Recovery codes are longer.</summary>
    public static bool IsAuthenticatorCode(string code) => code.Length <= AppDigits;
}
