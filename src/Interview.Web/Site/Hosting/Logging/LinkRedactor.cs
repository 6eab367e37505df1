using System.Text.RegularExpressions;

namespace Interview.Web.Site.Hosting.Logging;

/// <summary>Removes the keys of private links from text.</summary>
internal static partial class LinkRedactor
{
    private const string Placeholder = "[redacted]";

    /// <summary>A link in a return URL is escaped, once for each redirect.</summary>
    private const string Slash = "(/|%(25)*2F)";

    /// <summary>The path before a key. The name of a source file in a stack trace isn't a key.</summary>
    private const string KeyInPath =
        $@"(?<kept>(assess|live|join|reports|room|calendar|off){Slash})(?>[\w-]{{16,}})(?!\.(cs|razor)\b)";

    /// <summary>Emailed tokens, a provider's response, and the ID that resumes a live page.</summary>
    private const string KeyInQuery = @"(?<kept>[?&](token|link|code|state|id|access_token)=)[^\s&#""']+";

    /// <summary>256 bits in Base64, as in a mistyped link. The digit tells them from a long name.</summary>
    /// <remarks>The name of an upgrade's backup can be just as long.</remarks>
    private const string LongKey = @"(?<![\w-])(?!before-upgrade-)(?=[\w-]{0,42}\d)[\w-]{43}(?![\w-])";

    /// <summary>Whatever ASP.NET Core Data Protection has encrypted begins with these letters.</summary>
    private const string ProtectedToken = @"CfDJ8[\w%+/=-]+";

    public static string Redact(string text) => KeyRegex().Replace(text, $"${{kept}}{Placeholder}");

    // Each pattern takes linear time, and a timeout would make the code that logs throw.
    [GeneratedRegex(
        $"{KeyInPath}|{KeyInQuery}|{LongKey}|{ProtectedToken}",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex KeyRegex();
}
