using System.Collections.Concurrent;
using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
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
public sealed class CookieValidator(SignIns signIns, SecondFactorRule rule) : IDisposable
{
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(1);

    private readonly MemoryCache _cache = new(new MemoryCacheOptions());

    /// <summary>Whether the cookie's visitor is still a visitor, or its sign-in is still valid.</summary>
    internal async ValueTask<bool> IsValid(ClaimsPrincipal user)
    {
        if (user.GetVisitorId() is not { } id)
        {
            return true;
        }

        if (!rule.Accepts(user))
        {
            return false;
        }

        var signIn = user.GetSignInId();
        var signInKey = signIn ?? Guid.Empty; // a visitor has no sign-in
        var validityBySignIn = _cache.GetOrCreate(id, entry =>
        {
            entry.AbsoluteExpirationRelativeToNow = CacheDuration;
            return new ConcurrentDictionary<Guid, bool>();
        })!;
        if (!validityBySignIn.TryGetValue(signInKey, out var isValid))
        {
            isValid = await signIns.IsValid(id, signIn);
            validityBySignIn[signInKey] = isValid;
        }

        return isValid;
    }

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
            http.Features.Set(new DeferredCookieCheck(() => validator.IsValid(user)));
            return;
        }

        if (await validator.IsValid(user))
        {
            return;
        }

        http.Features.Set<AccountCookieFeature>(null);
        context.RejectPrincipal();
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
}
