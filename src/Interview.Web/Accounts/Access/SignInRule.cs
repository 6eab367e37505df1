using System.Security.Claims;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Accounts.Access;

/// <summary>Whether the site is only for people with an account: <c>Site:RequireSignIn</c>.</summary>
internal sealed record SignInRule(bool IsOn)
{
    /// <summary>Reads the setting.</summary>
    public static SignInRule Read(IConfiguration configuration) => new(configuration.IsEnabled("Site:RequireSignIn"));

    /// <summary>Determines whether someone may do more than what a link has invited them to.</summary>
    public bool Admits(ClaimsPrincipal user) => !IsOn || user.Identity is { IsAuthenticated: true };
}
