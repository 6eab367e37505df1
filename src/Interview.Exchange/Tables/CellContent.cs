namespace Interview.Exchange.Tables;

/// <summary>What a cell of a workbook holds.</summary>
/// <param name="Text">What it shows, without any text that's struck out.</param>
internal sealed record CellContent(string Text)
{
    public static CellContent Empty { get; } = new("");

    /// <summary>The text that's struck out. May be empty.</summary>
    public string Struck { get; init; } = "";

    /// <summary>The stored number, if a format changes how it's shown.</summary>
    public StoredNumber? Number { get; init; }
}

/// <summary>The number behind a formatted cell.</summary>
/// <param name="Unrounded">The number as text if the format hides part of it, and otherwise null.</param>
public sealed record StoredNumber(double Value, string? Unrounded);
