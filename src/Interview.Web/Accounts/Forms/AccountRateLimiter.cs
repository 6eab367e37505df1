using Interview.Web.Accounts.Registering;
using Interview.Web.Shared;

namespace Interview.Web.Accounts.Forms;

/// <summary>
/// Limits password attempts and email requests per IP address and per email address, whether or not it has an account.
/// </summary>
internal sealed class AccountRateLimiter : IDisposable
{
    /// <summary>High, because a school or company may share one IP address.</summary>
    private const int MaxPerIpAddress = 100;

    /// <summary>A whole class or company signs up at once, and successful attempts count, too.</summary>
    private const int MaxSignUpsPerIpAddress = 600;

    private const int MaxPerEmail = 10;

    private readonly KeyedRateLimiter _limiter = new(TimeSpan.FromMinutes(15));

    /// <summary>Counts an attempt before its outcome is known, so that concurrent ones all count.</summary>
    /// <param name="form">The form's name. Each form has its own limits.</param>
    /// <param name="from">The IP address, if there is one.</param>
    /// <param name="email">The account's email address, if it's known.</param>
    /// <returns>False if the attempt exceeds a limit.</returns>
    public bool TryAcquire(string form, string? from, string? email)
    {
        foreach (var (key, max) in ListLimits(form, from, email))
        {
            if (!_limiter.TryAcquire(key, max))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Refunds a successful attempt. Only failures count.</summary>
    public void Refund(string form, string? from, string? email)
    {
        foreach (var (key, _) in ListLimits(form, from, email))
        {
            _limiter.Refund(key);
        }
    }

    public void Dispose() => _limiter.Dispose();

    private static IEnumerable<(string Key, int Max)> ListLimits(string form, string? from, string? email)
    {
        if (from is not null)
        {
            var max = form == nameof(RegisterPage) ? MaxSignUpsPerIpAddress : MaxPerIpAddress;
            yield return ($"{form} from {from}", max);
        }

        if (email is not null)
        {
            yield return ($"{form} for {email.ToUpperInvariant()}", MaxPerEmail);
        }
    }
}
