using System.Globalization;

namespace Interview.Questions.Rendering;

/// <summary>Determines which URLs are allowed in rendered content.</summary>
internal static class Address
{
    /// <summary>Classifies a URL whose escapes and entities are already decoded.</summary>
    /// <remarks>
    /// Browsers skip control characters and blanks inside a scheme and read a backslash as a slash, so an address with
    /// one of them is refused outright: what remains means the same to this method and to every browser.
    /// </remarks>
    public static AddressKind Classify(string? address)
    {
        if (string.IsNullOrEmpty(address) || address.Any(IsDeceptive)
            || address.StartsWith("//", StringComparison.Ordinal))
        {
            return AddressKind.Refused;
        }

        var delimiter = address.AsSpan().IndexOfAny(":/?#");
        var hasScheme = delimiter >= 0 && address[delimiter] == ':';
        if (hasScheme)
        {
            return ClassifyScheme(address, address[..delimiter]);
        }

        return address[0] == '/' ? AddressKind.Site : AddressKind.Relative;
    }

    /// <summary>Determines whether a URL refers to an image on this site.</summary>
    public static bool IsOwnImage(string? address)
    {
        if (address is null || Classify(address) != AddressKind.Site)
        {
            return false;
        }

        var isInImageFolder =
            address.StartsWith("/images/", StringComparison.Ordinal) || PictureFile.IsBesideQuestions(address);
        return isInImageFolder && !address.Contains("..", StringComparison.Ordinal);
    }

    /// <summary>Converts <c>/guides/subject#topic</c> to its page's URL, or returns null for any other URL.</summary>
    public static string? PageOfGuide(string address)
    {
        if (address.Split('#') is not [var path, var topic] || topic.Length == 0)
        {
            return null;
        }

        var isSubjectOfGuides = path.Split('/') is ["", "guides", { Length: > 0 }];
        return isSubjectOfGuides ? $"{path}/{topic}" : null;
    }

    private static AddressKind ClassifyScheme(string address, string scheme)
    {
        if (scheme.Equals("mailto", StringComparison.OrdinalIgnoreCase))
        {
            return AddressKind.Mail;
        }

        var isWeb = scheme.Equals("http", StringComparison.OrdinalIgnoreCase)
            || scheme.Equals("https", StringComparison.OrdinalIgnoreCase);
        if (!isWeb)
        {
            return AddressKind.Refused;
        }

        var hasHost = Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri.Host.Length > 0;
        return hasHost ? AddressKind.External : AddressKind.Refused;
    }

    private static bool IsDeceptive(char c) =>
        c == '\\' || char.IsControl(c) || char.IsWhiteSpace(c)
        || char.GetUnicodeCategory(c) == UnicodeCategory.Format;
}
