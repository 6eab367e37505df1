namespace Interview.Web.Shared.Controls;

/// <summary>A value that a <see cref="Filter"/> offers.</summary>
/// <param name="Value">The value in the query string.</param>
/// <param name="Text">The display text.</param>
/// <param name="Count">The number of matching rows, or null if they aren't counted.</param>
public sealed record FilterOption(string Value, string Text, int? Count = null)
{
    /// <summary>The option's group heading in a select, if any.</summary>
    public string? Group { get; init; }
}
