using System.Security.Cryptography;
using Interview.Data.Reminders;
using Microsoft.AspNetCore.DataProtection;

namespace Interview.Web.Study.Reminders;

/// <summary>Unsubscribes from review emails through a link in the email, without signing in.</summary>
internal sealed class UnsubscribeEndpoints(IDataProtectionProvider protection, ReviewReminders reminders)
{
    /// <summary>Appended to the page's URL for one-click unsubscribe (RFC 8058).</summary>
    public const string OneClickSuffix = "/now";

    private const string PageUrlPrefix = "/emails/off/";

    private readonly IDataProtector _protector = protection.CreateProtector("emails about reviews");

    /// <summary>
    /// Maps the unsubscribe endpoint. The key authenticates it, because an email client is another site.
    /// </summary>
    public static void Map(IEndpointRouteBuilder routes) => routes
        .MapPost(
            PageUrlPrefix + "{key}" + OneClickSuffix,
            (string key, UnsubscribeEndpoints endpoints) => endpoints.Unsubscribe(key))
        .DisableAntiforgery();

    /// <summary>Gets the URL of a learner's unsubscribe page.</summary>
    public string GetUrl(Guid user) => PageUrlPrefix + _protector.Protect(user.ToString("n"));

    /// <summary>Turns off the emails of the learner whom the key names.</summary>
    public async Task<Result<Done>> TurnOff(string key)
    {
        if (!TryReadKey(key, out var user))
        {
            return new Refusal.Invalid("This link is incomplete. Copy the whole URL, or turn emails off in Settings.");
        }

        await reminders.TurnOff(user);
        return new Done();
    }

    private async Task<IResult> Unsubscribe(string key) =>
        await TurnOff(key) is Done ? TypedResults.Ok() : TypedResults.NotFound();

    private bool TryReadKey(string key, out Guid user)
    {
        try
        {
            return Guid.TryParse(_protector.Unprotect(key), out user);
        }
        catch (CryptographicException)
        {
            user = Guid.Empty;
            return false;
        }
    }
}
