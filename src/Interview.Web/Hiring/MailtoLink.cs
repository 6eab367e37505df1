using Interview.Data.Emails;

namespace Interview.Web.Hiring;

/// <summary>The link that opens an email in the member's own program.</summary>
internal static class MailtoLink
{
    public const string TooLongMessage = "This message is too long to open in your mail. Copy it instead.";

    /// <summary>Mail programs on Windows cut or drop a longer link.</summary>
    private const int MaxLength = 2000;

    /// <summary>Returns the link, or null if the email is too long for one.</summary>
    public static string? Create(Email email)
    {
        var url = $"mailto:{Uri.EscapeDataString(email.Address).Replace("%40", "@", StringComparison.Ordinal)}"
            + $"?subject={Uri.EscapeDataString(email.Subject)}"
            + $"&body={Uri.EscapeDataString(email.Text.ReplaceLineEndings("\r\n"))}";
        return url.Length <= MaxLength ? url : null;
    }
}
