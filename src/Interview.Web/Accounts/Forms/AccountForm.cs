using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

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

    /// <summary>Whether a form was posted. If the response still shows it, it was refused.</summary>
    protected bool IsRefused => HttpMethods.IsPost(Context.Request.Method);

    /// <summary>The validated return URL, which is always local.</summary>
    protected string Next => LocalUrl.GetOrDefault(ReturnUrl, "/account");

    /// <summary>The query string that passes the return URL to another form.</summary>
    protected string ReturnUrlQuery => ReturnUrl is null ? "" : $"?returnUrl={Uri.EscapeDataString(Next)}";

    [Inject]
    private AccountSignIn SignInManager { get; set; } = null!;

    [Inject]
    private AccountRateLimiter Limits { get; set; } = null!;

    [Inject]
    private ILogger<AccountForm> Log { get; set; } = null!;

    /// <summary>The page after a valid first factor: the second factor's, or the return URL.</summary>
    protected NextPage Continue() => new(SignInManager.NextStep is { } step ? step + ReturnUrlQuery : Next);

    /// <summary>Counts an attempt, and returns a refusal if it exceeds the limit.</summary>
    /// <param name="email">The account's email address, or null if it's unknown.</param>
    /// <param name="browser">
    /// The ID of a browser that has signed in to the account before. It has its own limit.
    /// </param>
    protected Refusal? CountAttempt(string? email = null, string? browser = null)
    {
        if (email?.Length > EmailAddress.MaxLength)
        {
            // The rate limiter keeps each counted address in memory, so an overlong one is rejected first.
            return EmailAddress.Invalid;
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
            return new Refusal.Invalid("Too many attempts in a short time. Wait 15 minutes, then try again.");
        }

        return null;
    }

    /// <summary>Refunds the last attempt because it succeeded.</summary>
    protected void RefundAttempt() => Limits.Refund(GetType().Name, _lastAttempt.From, _lastAttempt.Email);
}
