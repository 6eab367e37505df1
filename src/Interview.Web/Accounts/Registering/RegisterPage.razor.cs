using Interview.Web.Accounts.Forms;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.Registering;

/// <summary>The page where a visitor starts to create an account.</summary>
public sealed partial class RegisterPage
{
    [SupplyParameterFromForm(Name = "email")] public string? Email { get; set; }
    [SupplyParameterFromForm(Name = "password")] public string? Password { get; set; }

    private bool _isSent;
    private bool _isPasswordError;

    private bool IsEmailError => IsRefused && !_isPasswordError;

    private bool AllowsProvider(string name) => SignUp.Providers.Contains(name, StringComparer.Ordinal);

    private async Task<Result<NextPage>> Submit()
    {
        if (EmailAddress.Parse(Email) is not { } email)
        {
            return EmailAddress.Invalid;
        }

        if (!SignUp.Allows(email))
        {
            return SignUp.DomainHint is { } hint ? new Refusal.Invalid(hint) : Registration.Refused;
        }

        if (CountAttempt(email) is { } tooMany)
        {
            return tooMany;
        }

        if (!Outbox.IsConfigured)
        {
            var result = await Registration.Create(email, Password ?? "", isConfirmed: false);
            _isPasswordError = result.Refusal?.Message.Contains("password", StringComparison.OrdinalIgnoreCase) == true;
            return result.Map(_ => Continue());
        }

        await Registration.SendEmail(email, Next);
        _isSent = true;
        StateHasChanged();
        return NextPage.InPlace;
    }
}
