using MimeKit;

namespace Interview.Web.Accounts.Forms;

/// <summary>Parses email addresses from user input.</summary>
internal static class EmailAddress
{
    public const string InvalidMessage = "Enter an email address, such as name@example.org.";

    /// <summary>The longest address that mail servers accept.</summary>
    public const int MaxLength = 254;

    /// <summary>The refusal for a text that isn't an email address.</summary>
    public static Refusal Invalid { get; } = new Refusal.Invalid(InvalidMessage);

    /// <summary>The bare email address, or null if the text isn't one.</summary>
    public static string? Parse(string? text)
    {
        var typed = text?.Trim();
        if (typed is null || typed.Length > MaxLength)
        {
            return null;
        }

        var isBareAddress = MailboxAddress.TryParse(typed, out var parsed) && parsed.Address == typed;
        return isBareAddress && typed.IndexOf('@', StringComparison.Ordinal) > 0 ? typed : null;
    }
}
