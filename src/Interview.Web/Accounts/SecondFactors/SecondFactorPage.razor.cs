using Interview.Data.Accounts;
using Interview.Web.Accounts.Authenticators;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.SecondFactors;

/// <summary>The page where a user who entered a valid password sets up the required second factor.</summary>
public sealed partial class SecondFactorPage
{
    [SupplyParameterFromForm(FormName = "on", Name = "key")] public string? Offer { get; set; }
    [SupplyParameterFromForm(FormName = "get-passkey", Name = "credential")] public string? Credential { get; set; }

    private Account? _account;
    private AuthenticatorKey? _key;
    private IReadOnlyList<string>? _codes;
    private bool _hasPasskey;

    /// <summary>A passkey signs in by itself, so its form also works after the ten minutes have passed.</summary>
    private bool ShowsPasskeySignIn => _hasPasskey || Credential is not null;

    protected override async Task OnInitializedAsync()
    {
        _account = await Setup.FindAccount();
        _hasPasskey = _account is not null && await Setup.HasPasskey(_account);
        if (_account is not null && !_hasPasskey)
        {
            _key = Authenticator.ReadPendingKey(_account, Offer) ?? Authenticator.CreateKey(_account);
        }

        if (Context.User.GetSignInId() is not null)
        {
            Navigation.NavigateTo(Next); // The user is already signed in.
        }
    }

    private async Task<Result<NextPage>> AddPasskey(string? credential)
    {
        var result = await Passkeys.Add(_account!, credential);
        if (result is Done)
        {
            await SignIn.SignInWithBothFactors(_account!);
        }

        return result.ThenShow(Next);
    }
}
