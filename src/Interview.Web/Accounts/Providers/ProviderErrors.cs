using System.Text.RegularExpressions;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Interview.Web.Accounts.Providers;

/// <summary>Turns the exception of a failed sign-in into one short line without secrets.</summary>
internal static partial class ProviderErrors
{
    private const int MaxLength = 400;
    private const string Redacted = "[redacted]";

    /// <summary>Whether the user canceled, or the provider doesn't let them use this app.</summary>
    public static bool IsAccessDenied(Exception failure) => failure.Data["error"] is "access_denied";

    /// <summary>Whether the provider can't confirm the user without showing them a page.</summary>
    public static bool NeedsUser(Exception failure) => failure.Data["error"]
        is "login_required" or "interaction_required" or "consent_required" or "account_selection_required";

    /// <summary>Describes a failure. Providers can echo what they received, so credentials are removed.</summary>
    public static string Describe(Exception failure, ProviderSettings provider, string? authorizationCode = null)
    {
        string?[] secrets =
        [
            ClientAuthenticationHandler.EncodeCredentials(provider),
            Uri.EscapeDataString(provider.ClientSecret!),
            provider.ClientSecret,
            authorizationCode,
        ];
        var text = GetMessage(failure);
        foreach (var secret in secrets.Where(secret => !string.IsNullOrEmpty(secret)))
        {
            text = text.Replace(secret!, Redacted, StringComparison.Ordinal);
        }

        // Redact long words that look like tokens. Names in error messages can be as long, but have no digits.
        text = LongWord().Replace(text, word => word.Value.Any(char.IsAsciiDigit) ? Redacted : word.Value);
        text = InvisibleCharacters().Replace(text, " ");
        return text.Length > MaxLength ? $"{text[..MaxLength]}…" : text;
    }

    private static string GetMessage(Exception failure)
    {
        if (failure.Data["error"] is string error)
        {
            // ASP.NET Core puts a placeholder where the provider sent no description.
            var description = failure.Data["error_description"] as string;
            if (description is null or "" or "error_description is null")
            {
                return $"The response was \"{error}\"";
            }

            return $"The response was \"{error}: {description}\"";
        }

        // A protocol exception has the HTTP status, which says more than the parser's error inside it.
        var cause = failure is OpenIdConnectProtocolException ? failure : failure.GetBaseException();

        // The OAuth handler appends the entire response.
        return cause.Message.Split(";Headers:")[0];
    }

    [GeneratedRegex(@"[\w+=%~-]{24,}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex LongWord();

    [GeneratedRegex(@"[\s\p{C}]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex InvisibleCharacters();
}
