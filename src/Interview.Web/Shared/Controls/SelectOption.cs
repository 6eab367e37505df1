namespace Interview.Web.Shared.Controls;

/// <summary>One entry of a <see cref="SelectField"/>.</summary>
/// <param name="Value">What a form sends for it; empty for "all" or "none".</param>
/// <param name="Text">The display text.</param>
/// <param name="Group">The option's group heading in a select, if any.</param>
public sealed record SelectOption(string Value, string Text, string? Group = null);
