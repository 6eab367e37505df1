namespace Interview.Web.Shared.Visitors;

/// <summary>
/// A cookie that has the <c>__Host-</c> prefix over HTTPS. Over plain HTTP, the prefix is omitted because browsers
/// reject it.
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

    public override string? Name
    {
        get => _context.HttpContext is { Request.IsHttps: true } ? $"__Host-{_name}" : _name;
        set => throw new NotSupportedException("The name follows the request.");
    }
}
