using System.Globalization;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Controls;

/// <summary>The column step of question imports and candidate lists.</summary>
public sealed partial class ColumnStep
{
    private const int MaxHeaderOptions = 30;
    private const int MaxSamples = 3;
    private const int MaxTextLength = 60;

    /// <summary>The rows of the chosen sheet, including any title and header.</summary>
    [Parameter, EditorRequired]
    public required IEnumerable<(int Number, IReadOnlyList<string> Cells)> Rows { get; set; }

    /// <summary>The header's index in <see cref="Rows"/>, or -1 if there's none.</summary>
    [Parameter, EditorRequired] public int HeaderIndex { get; set; }

    /// <summary>Raised when another header row is chosen.</summary>
    [Parameter] public EventCallback<int> HeaderIndexChanged { get; set; }

    /// <summary>What a column can be. The option with the empty value ignores it.</summary>
    [Parameter, EditorRequired] public required IEnumerable<SelectOption> RoleOptions { get; set; }

    /// <summary>The value of each column's chosen option.</summary>
    [Parameter, EditorRequired] public required IReadOnlyList<string> Roles { get; set; }

    /// <summary>Raised when a column gets another role.</summary>
    [Parameter] public EventCallback<(int Column, string Role)> RoleChanged { get; set; }

    /// <summary>The names of a workbook's sheets.</summary>
    [Parameter] public IReadOnlyList<string> Sheets { get; set; } = [];

    /// <summary>The index of the chosen sheet.</summary>
    [Parameter] public int Sheet { get; set; }

    /// <summary>Raised when another sheet is chosen.</summary>
    [Parameter] public EventCallback<int> SheetChanged { get; set; }

    private IEnumerable<SelectOption> SheetOptions =>
        Sheets.Select((name, index) => new SelectOption(Format(index), name));

    private IEnumerable<SelectOption> HeaderOptions => Rows.Take(Math.Max(MaxHeaderOptions, HeaderIndex + 1))
        .Select(row => $"Row {Format(row.Number)}: {string.Join(", ", row.Cells.Where(cell => cell.Length > 0))}")
        .Select((text, index) => new SelectOption(Format(index), Truncate(text)))
        .Prepend(new SelectOption("-1", "No header"));

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Truncate(string text) => text.Length > MaxTextLength ? $"{text[..MaxTextLength]}…" : text;

    private string GetTitle(int column)
    {
        var header = Rows.ElementAtOrDefault(HeaderIndex).Cells?.ElementAtOrDefault(column);
        return string.IsNullOrEmpty(header) ? $"Column {Format(column + 1)}" : Truncate(header);
    }

    private string FormatSamples(int column) => string.Join(" · ", Rows.Skip(HeaderIndex + 1)
        .Select(row => row.Cells.ElementAtOrDefault(column) ?? "")
        .Where(cell => cell.Length > 0)
        .Take(MaxSamples)
        .Select(Truncate));
}
