namespace Interview.Web.Shared.Visitors;

/// <summary>A request feature that asks the database whether the request's cookie is still valid.</summary>
internal sealed record DeferredCookieCheck(bool HasAccount, Func<ValueTask<bool>> IsValid);

/// <summary>Lets requests reach an endpoint in an outage. It must run the <see cref="DeferredCookieCheck"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class DefersCookieCheckAttribute : Attribute;
