using Interview.Data;

namespace Interview.Web.Shared.Visitors;

/// <summary>
/// A cookie that's named after the database, because installations on one host share their cookies, even across ports.
/// Over HTTPS, it has the <c>__Host-</c> prefix, which browsers reject over plain HTTP.
/// </summary>
internal sealed class HostCookie : CookieBuilder
{
    private readonly string _name;
    private readonly HttpContextAccessor _context = new();

    public HostCookie(string name)
    {
        _name = name;
        HttpOnly = true;
        IsEssential = true;
        Path = "/";
        SameSite = SameSiteMode.Lax;
        SecurePolicy = CookieSecurePolicy.SameAsRequest;
    }

    public static HostCookie Visitor => new("interview");

    public static HostCookie Appearance => new("interview-look");

    public static HostCookie KnownBrowser => new("interview-known");

    /// <summary>Carries a form's notice to the next page.</summary>
    public static HostCookie Notice => new("interview-notice") { MaxAge = TimeSpan.FromMinutes(1) };

    /// <summary>The name without the database's ID, which releases up to 1.1.0 use.</summary>
    public string SharedName => _context.HttpContext is { Request.IsHttps: true } ? $"__Host-{_name}" : _name;

    public override string? Name
    {
        get => $"{SharedName}.{_context.HttpContext?.Features.Get<DatabaseIdentity>()?.Id}";
        set => throw new NotSupportedException("The name follows the request.");
    }
}
