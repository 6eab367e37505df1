namespace Interview.Data.Emails;

/// <summary>A labeled URL in an email's body.</summary>
/// <param name="Label">The text of the button or link.</param>
/// <param name="Address">The URL, exactly as it appears in the body.</param>
public sealed record EmailLink(string Label, string Address);
