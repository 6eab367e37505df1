namespace Interview.Data.Emails;

/// <summary>An email in plain text.</summary>
/// <param name="Address">The recipient's email address.</param>
/// <param name="Text">The message body.</param>
/// <param name="Unsubscribe">The one-click unsubscribe URL, if any.</param>
public sealed record Email(string Address, string Subject, string Text, Uri? Unsubscribe = null) : EmailContent
{
    /// <summary>Where replies go, or null for the sender.</summary>
    public string? ReplyTo { get; init; }

    /// <summary>The company that the email is sent on behalf of, or null for the site.</summary>
    public string? Sender { get; init; }

    /// <summary>Labels for the URLs in the body, or null if it has none. The first is shown as a button.</summary>
    public IReadOnlyList<EmailLink>? Links { get; init; }
}
