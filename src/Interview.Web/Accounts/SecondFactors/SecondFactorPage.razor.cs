using Interview.Data.Accounts;
using Interview.Web.Accounts.Authenticators;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.SecondFactors;

/// <summary>The page where a user who entered a valid password sets up the required second factor.</summary>
public sealed partial class SecondFactorPage
{
    [SupplyParameterFromForm(Name = "code")] public string? Code { get; set; }
    [SupplyParameterFromForm(Name = "key")] public string? Offer { get; set; }

    private Account? _account;
    private AuthenticatorKey? _key;
    private IReadOnlyList<string>? _codes;
    private bool _hasPasskey;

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
            RedirectTo(Next); // the user is already signed in
        }
        else if (_key is null && HttpMethods.IsPost(Context.Request.Method))
        {
            // Without a key, the page no longer renders the form that was posted.
            RedirectTo(SecondFactorSetup.Page + ReturnUrlQuery);
        }
    }

    private async Task EnableAuthenticator()
    {
        if (!TryCountAttempt(_account!.Id.ToString()))
        {
            return;
        }

        _codes = await Authenticator.Enable(_account, _key!, Code ?? "");
        if (_codes is null)
        {
            Problem ??= "This code is wrong. Enter the one that the app shows now.";
        }
    }
}
