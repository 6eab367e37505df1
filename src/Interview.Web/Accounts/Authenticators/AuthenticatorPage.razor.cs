using Interview.Data.Accounts;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.Authenticators;

/// <summary>The page where a signed-in user sets up or turns off an authenticator app.</summary>
public sealed partial class AuthenticatorPage
{
    [SupplyParameterFromForm(Name = "code")] public string? Code { get; set; }
    [SupplyParameterFromForm(Name = "key")] public string? Offer { get; set; }

    private Account _account = null!;
    private AuthenticatorKey? _key;
    private IReadOnlyList<string>? _codes;

    protected override async Task OnInitializedAsync()
    {
        _account = (await Accounts.GetUserAsync(Context.User))!;
        _key = Authenticator.ReadPendingKey(_account, Offer);
    }

    private void BeginSetup() => _key = Authenticator.CreateKey(_account);

    private async Task GenerateRecoveryCodes() => _codes = await Authenticator.GenerateRecoveryCodes(_account);

    private async Task Disable()
    {
        if (await Authenticator.Disable(_account))
        {
            RedirectTo("/account");
        }
        else
        {
            Problem = "This site requires a second factor. Add a passkey before you turn the app off.";
        }
    }

    private async Task Enable()
    {
        if (!TryCountAttempt(_account.Id.ToString()))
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
