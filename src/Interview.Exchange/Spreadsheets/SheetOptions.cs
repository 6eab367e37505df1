namespace Interview.Exchange.Spreadsheets;

/// <summary>The user's choices for reading a table. Whatever is null gets detected.</summary>
/// <param name="Sheet">The index among the visible sheets that have content.</param>
/// <param name="HeaderRow">The header's row number, or 0 if there's no header.</param>
/// <param name="Roles">The role of each column.</param>
/// <param name="KeyStyle">How answers name the correct options.</param>
public sealed record SheetOptions(
    int? Sheet = null, int? HeaderRow = null, IReadOnlyList<ColumnRole>? Roles = null, KeyStyle? KeyStyle = null);
