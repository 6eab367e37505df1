using System.Security.Claims;
using Interview.Web.Accounts.Providers;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Access;

/// <summary>Whether every sign-in must go through the company's provider: <c>Site:RequireCompanySignIn</c>.</summary>
public sealed class CompanySignInRule
{
    private const string Key = "Site:RequireCompanySignIn";

    private readonly SignUpRule _signUp;

    /// <summary>Reads the setting. <c>Site:SignUp</c> defines the company's providers and domains.</summary>
    /// <exception cref="SettingException">It's invalid, or doesn't fit <c>Site:SignUp</c>.</exception>
    internal CompanySignInRule(IConfiguration configuration, SignUpRule signUp)
    {
        _signUp = signUp;
        IsOn = configuration.IsEnabled(Key);
        if (IsOn && !signUp.NeedsCompany)
        {
            throw new SettingException($"{Key} is true, so Site:SignUp must include company.");
        }
    }

    public bool IsOn { get; }

    /// <summary>Whether a cookie is acceptable. A visitor's always is.</summary>
    public bool Accepts(ClaimsPrincipal user) => !IsOn || user.GetSignInId() is null || user.HasCompanyClaim();

    /// <summary>Whether pages should offer a provider.</summary>
    public bool AllowsProvider(string name) => !IsOn || _signUp.Providers.Contains(name, StringComparer.Ordinal);

    /// <summary>Whether a provider's response proves that the user belongs to the company.</summary>
    public bool IsCompanyLogin(ExternalLoginInfo? login) =>
        login is not null && _signUp.Allows(login.LoginProvider, login.Principal.FindVerifiedEmail());
}
