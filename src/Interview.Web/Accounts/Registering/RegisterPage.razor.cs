using Interview.Web.Accounts.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.Registering;

/// <summary>The page where a visitor starts to create an account.</summary>
public sealed partial class RegisterPage
{
    [SupplyParameterFromForm(Name = "email")] public string? Email { get; set; }
    [SupplyParameterFromForm(Name = "password")] public string? Password { get; set; }

    private bool _isSent;

    private bool IsPasswordError =>
        !Outbox.IsConfigured && Problem?.Contains("password", StringComparison.OrdinalIgnoreCase) == true;

    private bool IsEmailError => Problem is not null && !IsPasswordError;

    private bool AllowsProvider(string name) => SignUp.Providers.Contains(name, StringComparer.Ordinal);

    private async Task Submit()
    {
        var email = EmailAddress.Parse(Email);
        if (email is null)
        {
            Problem = EmailAddress.InvalidMessage;
            return;
        }

        if (!SignUp.Allows(email))
        {
            Problem = SignUp.DomainHint;
            return;
        }

        if (!TryCountAttempt(email))
        {
            return;
        }

        if (Outbox.IsConfigured)
        {
            await Registration.SendEmail(email, Next);
            _isSent = true;
        }
        else
        {
            Continue(await Registration.Create(email, Password ?? "", isConfirmed: false));
        }
    }
}
