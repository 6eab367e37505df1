using MimeKit;

namespace Interview.Web.Accounts.Forms;

/// <summary>Parses email addresses from user input.</summary>
internal static class EmailAddress
{
    public const string InvalidMessage = "Enter an email address, such as name@example.org.";

    /// <summary>The longest address that mail servers accept.</summary>
    public const int MaxLength = 254;

    /// <summary>The bare email address, or null if the text isn't one.</summary>
    public static string? Parse(string? text)
    {
        if (text?.Trim() is { Length: <= MaxLength } typed
            && MailboxAddress.TryParse(typed, out var parsed)
            && parsed.Address == typed
            && typed.IndexOf('@', StringComparison.Ordinal) is > 0)
        {
            return typed;
        }

        return null;
    }
}
