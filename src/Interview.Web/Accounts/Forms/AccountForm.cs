using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Forms;

/// <summary>The base class for statically rendered account pages that post a form.</summary>
public abstract class AccountForm : DeferredComponent
{
    private (string? From, string? Email) _lastAttempt;

    /// <summary>The request.</summary>
    [CascadingParameter]
    public HttpContext Context { get; set; } = null!;

    /// <summary>The unvalidated return URL from the query string.</summary>
    [SupplyParameterFromQuery]
    public string? ReturnUrl { get; set; }

    /// <summary>The error message for the submitted form, if any.</summary>
    protected string? Problem { get; set; }

    /// <summary>The validated return URL, which is always local.</summary>
    protected string Next => LocalUrl.GetOrDefault(ReturnUrl, "/account");

    /// <summary>The query string that passes the return URL to another form.</summary>
    protected string ReturnUrlQuery => ReturnUrl is null ? "" : $"?returnUrl={Uri.EscapeDataString(Next)}";

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private AccountSignIn SignInManager { get; set; } = null!;

    [Inject]
    private AccountRateLimiter Limits { get; set; } = null!;

    [Inject]
    private ILogger<AccountForm> Log { get; set; } = null!;

    /// <summary>Redirects to another page.</summary>
    protected void RedirectTo(string address) => Navigation.NavigateTo(address);

    /// <summary>After a valid first factor, continues to the second factor or the return URL.</summary>
    protected void Continue() => RedirectTo(SignInManager.NextStep is { } step ? step + ReturnUrlQuery : Next);

    /// <summary>Continues unless the sign-in wasn't allowed.</summary>
    protected void Continue(SignInResult result)
    {
        if (result.IsNotAllowed)
        {
            RedirectTo(
                $"/account/sign-in?refused={SignInManager.RefusalReason}&returnUrl={Uri.EscapeDataString(Next)}");
        }
        else
        {
            Continue();
        }
    }

    /// <summary>Continues unless Identity rejected a change.</summary>
    protected void Continue(IdentityResult result)
    {
        if (CheckResult(result))
        {
            Continue();
        }
    }

    /// <summary>Counts an attempt, and shows an error if it exceeds the limit.</summary>
    /// <param name="email">The account's email address, or null if it's unknown.</param>
    /// <param name="browser">
    /// The ID of a browser that has signed in to the account before. It has its own limit.
    /// </param>
    protected bool TryCountAttempt(string? email = null, string? browser = null)
    {
        if (email?.Length > EmailAddress.MaxLength)
        {
            // The rate limiter keeps each counted address in memory, so an overlong one is rejected first.
            Problem = EmailAddress.InvalidMessage;
            return false;
        }

        if (browser is null)
        {
            _lastAttempt = (From: Context.Connection.RemoteIpAddress?.ToString(), Email: email);
        }
        else
        {
            // A known browser has its own limit, so its ID takes the place of the email address.
            _lastAttempt = (From: null, Email: browser);
        }

        var form = GetType().Name;
        var isAllowed = Limits.TryAcquire(form, _lastAttempt.From, _lastAttempt.Email);
        if (!isAllowed)
        {
            Log.TooManyTries(form);
            Problem = "Too many attempts in a short time. Wait 15 minutes, then try again.";
            return false;
        }

        Problem = null;
        return true;
    }

    /// <summary>Refunds the last attempt because it succeeded.</summary>
    protected void RefundAttempt() => Limits.Refund(GetType().Name, _lastAttempt.From, _lastAttempt.Email);

    /// <summary>Shows Identity's errors for a change, if any.</summary>
    /// <returns>True if the change succeeded.</returns>
    protected bool CheckResult(IdentityResult result)
    {
        Problem = result.Succeeded ? null : string.Join(" ", result.Errors.Select(error => error.Description));
        return result.Succeeded;
    }
}
