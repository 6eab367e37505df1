using Interview.Data.Accounts;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.Authenticators;

/// <summary>The page where a signed-in user sets up or turns off an authenticator app.</summary>
public sealed partial class AuthenticatorPage
{
    [SupplyParameterFromForm(FormName = "on", Name = "key")] public string? Offer { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private Account _account = null!;
    private AuthenticatorKey? _key;
    private IReadOnlyList<string>? _codes;

    protected override async Task OnInitializedAsync()
    {
        _account = (await Accounts.GetUserAsync(Context.User))!;
        _key = Authenticator.ReadPendingKey(_account, Offer);
    }

    private Task<Result<NextPage>> BeginSetup()
    {
        _key = Authenticator.CreateKey(_account);
        StateHasChanged();
        return Task.FromResult<Result<NextPage>>(NextPage.InPlace);
    }

    private async Task<Result<NextPage>> GenerateRecoveryCodes()
    {
        _codes = await Authenticator.GenerateRecoveryCodes(_account);
        StateHasChanged();
        return NextPage.InPlace;
    }

    private async Task<Result<NextPage>> Disable() => (await Authenticator.Disable(_account)).ThenShow("/account");
}
