using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Passkeys;

/// <summary>Configures the passkey verification requirements.</summary>
internal static class PasskeyRules
{
    public static void Apply(IdentityPasskeyOptions passkeys, SiteUrl site)
    {
        // A passkey counts as two factors: the device, and the user who unlocks it.
        passkeys.UserVerificationRequirement = "required";
        passkeys.ResidentKeyRequirement = "required";
        passkeys.ServerDomain = site.Address?.Host;
        passkeys.ValidateOrigin = context => ValueTask.FromResult(
            !context.CrossOrigin && IsSameOrigin(context.Origin, context.HttpContext.Request));
    }

    /// <summary>Identity would compare against the Origin header, which a proxy or an extension can remove.</summary>
    private static bool IsSameOrigin(string origin, HttpRequest request) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var page)
        && string.Equals(page.Authority, request.Host.Value, StringComparison.OrdinalIgnoreCase);
}
