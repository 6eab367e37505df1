using System.Globalization;

namespace Interview.Data.Hiring.Members;

/// <summary>Extracts the company domain from an email address.</summary>
internal static class CompanyDomain
{
    /// <summary>Anyone can get an address at these domains, so they don't identify a company.</summary>
    private static readonly HashSet<string> PublicDomains =
    [
        with(StringComparer.Ordinal),
        "126.com", "163.com", "att.net", "bigpond.com", "bk.ru", "btinternet.com", "comcast.net", "duck.com",
        "fastmail.com", "foxmail.com", "free.fr", "freenet.de", "gmail.com", "googlemail.com", "hanmail.net", "hey.com",
        "icloud.com", "inbox.ru", "laposte.net", "libero.it", "list.ru", "mac.com", "mail.com", "mail.ru", "me.com",
        "msn.com", "naver.com", "orange.fr", "pm.me", "privaterelay.appleid.com", "proton.me", "protonmail.com",
        "qq.com", "rambler.ru", "rediffmail.com", "sbcglobal.net", "seznam.cz", "sfr.fr", "t-online.de", "tuta.com",
        "tutanota.com", "verizon.net", "wanadoo.fr", "web.de", "wp.pl", "ymail.com", "zoho.com",
    ];

    /// <summary>Public providers with domains in many countries, such as <c>yahoo.co.uk</c>.</summary>
    private static readonly HashSet<string> PublicProviderNames =
    [
        with(StringComparer.Ordinal),
        "aol", "gmx", "hotmail", "live", "outlook", "yahoo", "yandex",
    ];

    private static readonly IdnMapping Idn = new() { UseStd3AsciiRules = true };

    /// <summary>
    /// Returns the domain in lowercase ASCII, or null if there is none or it's a public email provider.
    /// </summary>
    public static string? Find(string? address)
    {
        var parts = address?.Split('@');
        if (parts is null || parts.Length != 2 || parts.Any(string.IsNullOrEmpty))
        {
            return null;
        }

        var domain = ToAscii(parts[1].ToLowerInvariant());
        if (domain is null || !domain.Contains('.', StringComparison.Ordinal))
        {
            return null;
        }

        var isPublic = PublicDomains.Contains(domain) || PublicProviderNames.Contains(domain.Split('.')[0]);
        return isPublic ? null : domain;
    }

    /// <summary>
    /// Converts a domain to ASCII. Returns null if it's invalid or doesn't round-trip: older IDN rules turn <c>ß</c>
    /// into <c>ss</c>, which may be another company's domain.
    /// </summary>
    private static string? ToAscii(string domain)
    {
        try
        {
            var ascii = Idn.GetAscii(domain);
            var roundTrips = ascii == domain || Idn.GetUnicode(ascii) == domain;
            return roundTrips ? ascii : null;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
