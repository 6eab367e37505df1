using Interview.Web.Accounts.Providers;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>The page where a user signs in with a password, a passkey, or a provider.</summary>
public sealed partial class SignInPage
{
    [SupplyParameterFromForm(FormName = "sign-in", Name = "email")] public string? Email { get; set; }
    [SupplyParameterFromForm(FormName = "sign-in", Name = "password")] public string? Password { get; set; }
    [SupplyParameterFromQuery] public string? Refused { get; set; }

    private ExternalLoginInfo? _loginToConnect;
    private bool _isMerging;

    private bool IsSignedIn => Context.User.GetSignInId() is not null;

    private bool IsCompanyFirst => SignUp.NeedsCompany && _loginToConnect is null;

    private bool AcceptsPassword => !Company.IsOn || _loginToConnect is not null || _isMerging;

    /// <summary>A form that was posted must be rendered, even if the time to connect or merge has run out.</summary>
    private bool ShowsPasswordForm => AcceptsPassword || IsRefused;

    private bool OffersSignUp => !IsSignedIn && _loginToConnect is null && !SignUp.IsClosed;

    /// <summary>Why a redirect has led here. A refused form shows its own message instead.</summary>
    private string? Reason => IsRefused ? null : SignInErrors.Describe(Refused);

    private bool NeedsCorrection => Reason is not null || Password is not null;

    private bool FocusesEmail => NeedsCorrection && string.IsNullOrEmpty(Email);

    private bool FocusesPassword => NeedsCorrection && !string.IsNullOrEmpty(Email);

    protected override async Task OnInitializedAsync()
    {
        _isMerging = await Merge.IsSecondSignIn(Next);
        var nextPath = Next.Split('?')[0];
        if (nextPath == ProviderSignIn.Page)
        {
            _loginToConnect = await SignIn.GetExternalLoginInfoAsync();
        }

        Email ??= _loginToConnect?.Principal.FindVerifiedEmail();
    }

    private string GetLead()
    {
        if (_isMerging)
        {
            return "Now sign in to your other account.";
        }

        if (IsSignedIn)
        {
            return "You're signed in. To make this change, sign in again.";
        }

        if (_loginToConnect is not null)
        {
            return $"Sign in as you usually do. Then connect {_loginToConnect.ProviderDisplayName}.";
        }

        return Rule.IsOn
            ? "This site is for people with an account."
            : "Your progress in this browser will be saved to your account.";
    }

    private async Task<Result<NextPage>> Submit()
    {
        if (CountAttempt(Email, Browser.FindBrowserId(Context, Email)) is { } tooMany)
        {
            return tooMany;
        }

        var result = await SignIn.SignInWithPassword(Email ?? "", Password ?? "");
        if (result is { Succeeded: false, RequiresTwoFactor: false, IsNotAllowed: false })
        {
            return new Refusal.Invalid(
                "The email address or password is wrong. After ten failed attempts, wait 15 minutes.");
        }

        RefundAttempt();
        return SignIn.Refusal is { } refusal ? refusal : Continue();
    }
}
