namespace Interview.Data.Emails;

/// <summary>An address in the text of an email.</summary>
/// <param name="Label">What a button or a link says that leads there.</param>
/// <param name="Address">The address, as the text has it.</param>
public sealed record EmailLink(string Label, string Address);
