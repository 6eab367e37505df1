using System.Collections.Concurrent;
using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Renewing;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>
/// Checks whether a cookie is still valid. It queries the database once a minute per cookie, so ending a sign-in takes
/// effect immediately on that server and within a minute on others.
/// </summary>
public sealed class CookieValidator(
    SignIns signIns, SecondFactorRule rule, CompanySignInRule company, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(1);

    private readonly MemoryCache _cache = new(new MemoryCacheOptions());

    /// <summary>Whether the cookie's visitor is still a visitor, or its sign-in is valid and not overdue.</summary>
    internal async ValueTask<bool> IsValid(ClaimsPrincipal user) => (await Check(user)).IsValid;

    /// <summary>Invalidates the cached results for all of a learner's cookies.</summary>
    internal void Invalidate(Guid? learner)
    {
        if (learner is { } id)
        {
            _cache.Remove(id);
        }
    }

    /// <summary>
    /// Treats a request with an invalid cookie as anonymous, and signs the browser out if its sign-in was ended
    /// remotely. A visitor's cookie is kept, because the browser may be signing in concurrently.
    /// </summary>
    internal static async Task Validate(CookieValidatePrincipalContext context)
    {
        var http = context.HttpContext;
        var user = context.Principal!;
        var meetsFactorRule = http.RequestServices.GetRequiredService<SecondFactorRule>().Accepts(user);
        var hasAccountCookie = meetsFactorRule && user.GetSignInId() is not null;
        http.Features.Set(hasAccountCookie ? AccountCookieFeature.Present : null);
        var validator = http.RequestServices.GetRequiredService<CookieValidator>();
        if (meetsFactorRule && http.GetEndpoint()?.Metadata.GetMetadata<DefersCookieCheckAttribute>() is not null)
        {
            http.Features.Set(new DeferredCookieCheck(hasAccountCookie, () => validator.IsValid(user)));
            return;
        }

        var (isValid, session) = await validator.Check(user);
        http.Features.Set(session);
        if (isValid)
        {
            return;
        }

        http.Features.Set<AccountCookieFeature>(null);
        context.RejectPrincipal();
        if (session is not null)
        {
            return; // The sign-in is only overdue. Its cookie stays, so that it can be renewed.
        }

        if (!meetsFactorRule)
        {
            ReauthenticationMiddleware.FlagRequest(http, user);
        }
        else if (user.GetSignInId() is not null)
        {
            await http.SignOutAsync();
        }
        else if (user.GetVisitorId() is { } id)
        {
            http.Features.Set(new UnknownVisitorFeature(id));
        }
    }

    public void Dispose() => _cache.Dispose();

    /// <summary>Checks a cookie. A company sign-in that hasn't ended comes with its session.</summary>
    private async ValueTask<(bool IsValid, CompanySession? Session)> Check(ClaimsPrincipal user)
    {
        if (user.GetVisitorId() is not { } id)
        {
            return (true, null);
        }

        if (!rule.Accepts(user))
        {
            return (false, null);
        }

        var signInKey = user.GetSignInId() ?? Guid.Empty; // a visitor has no sign-in
        var results = _cache.GetOrCreate(id, entry =>
        {
            entry.AbsoluteExpirationRelativeToNow = CacheDuration;
            return new ConcurrentDictionary<Guid, (bool IsValid, CompanySession? Session)>();
        })!;

        // An overdue sign-in is always read again, because another node may just have renewed it.
        if (!results.TryGetValue(signInKey, out var result) || IsOverdue(result.Session))
        {
            result = await Load(id, user);
            results[signInKey] = result;
        }

        return result;
    }

    private async Task<(bool IsValid, CompanySession? Session)> Load(Guid id, ClaimsPrincipal user)
    {
        var signIn = user.GetSignInId();
        if (!company.IsOn || signIn is null)
        {
            return (await signIns.IsValid(id, signIn), null);
        }

        if (await signIns.FindRenewalTime(id, signIn.Value) is not { } renewedAt)
        {
            return (false, null);
        }

        var session = new CompanySession(user, renewedAt);
        return (!IsOverdue(session), session);
    }

    private bool IsOverdue(CompanySession? session) => session?.OverdueAt <= time.GetUtcNow();
}
