using System.Security.Claims;

namespace Interview.Web.Hiring.Api;

/// <summary>The API client making the request.</summary>
/// <param name="Key">The API key's ID, which services accept instead of a member's ID.</param>
/// <param name="Team">The ID of the key's team.</param>
internal sealed record CallerIdentity(Guid Key, Guid Team)
{
    public static CallerIdentity Of(HttpContext context) => new(
        ReadClaim(context, ClaimTypes.NameIdentifier), ReadClaim(context, ApiKeyAuthentication.TeamClaim));

    /// <summary>Binds the caller as an endpoint parameter.</summary>
    public static ValueTask<CallerIdentity?> BindAsync(HttpContext context) =>
        ValueTask.FromResult<CallerIdentity?>(Of(context));

    private static Guid ReadClaim(HttpContext context, string claim) => Guid.Parse(context.User.FindFirstValue(claim)!);
}
