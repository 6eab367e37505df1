using System.Collections.Immutable;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>Converts a user agent string to a display name.</summary>
internal static class BrowserName
{
    // User agents also name older browsers, so the most specific name comes first.
    private static readonly ImmutableArray<(string Token, string Name)> Browsers =
    [
        ("Edg", "Edge"), ("OPR/", "Opera"), ("SamsungBrowser/", "Samsung Internet"), ("Firefox/", "Firefox"),
        ("FxiOS/", "Firefox"), ("CriOS/", "Chrome"), ("Chrome/", "Chrome"), ("Safari/", "Safari"),
    ];

    private static readonly ImmutableArray<(string Token, string Name)> Systems =
    [
        ("Android", "Android"), ("iPhone", "an iPhone"), ("iPad", "an iPad"), ("Windows", "Windows"),
        ("CrOS", "ChromeOS"), ("Mac OS", "a Mac"), ("Linux", "Linux"),
    ];

    /// <summary>Describes a user agent, such as <c>Firefox on Linux</c>.</summary>
    public static string Describe(string userAgent) =>
        $"{Find(Browsers, userAgent) ?? "A browser"} on {Find(Systems, userAgent) ?? "another system"}";

    private static string? Find(ImmutableArray<(string Token, string Name)> names, string userAgent) =>
        names.FirstOrDefault(entry => userAgent.Contains(entry.Token, StringComparison.Ordinal)).Name;
}
