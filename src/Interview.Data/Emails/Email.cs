namespace Interview.Data.Emails;

/// <summary>An email in plain text.</summary>
/// <param name="Address">Whom it is for.</param>
/// <param name="Subject">Its subject.</param>
/// <param name="Text">Its text.</param>
/// <param name="Unsubscribe">Where a mail program turns off more of the kind with one request, or null.</param>
public sealed record Email(string Address, string Subject, string Text, Uri? Unsubscribe = null)
{
    /// <summary>Where replies go, or null for the sender.</summary>
    public string? ReplyTo { get; init; }

    /// <summary>The company in whose name it's sent, or null for the site.</summary>
    public string? Sender { get; init; }

    /// <summary>What the addresses in the text are called; the first is the button. Null where it has none.</summary>
    public IReadOnlyList<EmailLink>? Links { get; init; }
}

/// <summary>What to send now.</summary>
/// <param name="Id">The same for every try.</param>
/// <param name="Email">The email; null where it has expired, or the key that encrypted it is gone.</param>
public sealed record DueEmail(Guid Id, Email? Email);
