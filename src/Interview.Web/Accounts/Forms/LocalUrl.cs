namespace Interview.Web.Accounts.Forms;

/// <summary>Prevents open redirects: a link to the sign-in page can carry any return URL.</summary>
internal static class LocalUrl
{
    /// <summary>The URL if it's on this site, otherwise the fallback.</summary>
    public static string GetOrDefault(string? address, string otherwise) =>
        address is not null && IsLocal(address) ? EscapeNonAscii(address) : otherwise;

    /// <summary>Browsers treat a path that starts with two slashes, or a slash and a backslash, as a host.</summary>
    private static bool IsLocal(string address)
    {
        var startsWithSingleSlash = address is ['/'] or ['/', not ('/' or '\\'), ..];
        return startsWithSingleSlash && !address.Any(char.IsControl);
    }

    /// <summary>A redirect's header allows only ASCII.</summary>
    private static string EscapeNonAscii(string address) => string.Concat(address.EnumerateRunes().Select(
        letter => letter.IsAscii ? letter.ToString() : Uri.EscapeDataString(letter.ToString())));
}
