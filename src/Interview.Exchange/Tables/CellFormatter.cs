using System.Globalization;
using System.Text;
using System.Xml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;
using Interview.Questions;

namespace Interview.Exchange.Tables;

/// <summary>Converts a workbook's cells to the text that a spreadsheet shows.</summary>
internal sealed class CellFormatter
{
    // The values of a cell's type attribute.
    private const string SharedStringType = "s";
    private const string BooleanType = "b";
    private const string DateType = "d";
    private const string NumberType = "n";

    private readonly NumberFormatter _numbers;
    private readonly List<CellStyle> _styles;
    private readonly List<TextRun[]> _sharedStrings;

    public CellFormatter(WorkbookPart workbook)
    {
        _numbers = new NumberFormatter(workbook);
        _styles = ReadStyles(workbook.WorkbookStylesPart);
        var strings = workbook.SharedStringTablePart?.ReadElements<SharedStringItem>(depth: 1) ?? [];
        _sharedStrings = [.. strings.Select(ReadRuns)];
    }

    public CellContent Format(Cell cell)
    {
        var style = _styles.ElementAtOrDefault((int)(cell.StyleIndex?.Value ?? 0));
        if (cell.InlineString is { } inline)
        {
            return JoinRuns(ReadRuns(inline), style);
        }

        var type = cell.DataType?.InnerText;
        var value = cell.CellValue?.Text ?? "";
        if (value.Length == 0)
        {
            return CellContent.Empty;
        }

        if (type == SharedStringType)
        {
            return JoinRuns(_sharedStrings[int.Parse(value, CultureInfo.InvariantCulture)], style);
        }

        var content = FormatValue(type, value, style.NumberFormatId);
        return style.IsStruck ? new CellContent("") { Struck = content.Text } : content;
    }

    private static List<CellStyle> ReadStyles(WorkbookStylesPart? part)
    {
        var isStruckByFont = part?.ReadElements<Font>(depth: 2).Select(font => IsOn(font.Strike)).ToList() ?? [];
        var formats = part?.ReadElements<CellFormats>(depth: 1).FirstOrDefault()?.Elements<CellFormat>() ?? [];
        return [.. formats.Select(format => new CellStyle(
            format.NumberFormatId?.Value ?? 0, isStruckByFont.ElementAtOrDefault((int)(format.FontId?.Value ?? 0))))];
    }

    private static bool IsOn(Strike? strike) => strike is not null && strike.Val?.Value != false;

    private static TextRun[] ReadRuns(RstType text)
    {
        var runs = new List<TextRun>();
        if (text.Text is { } plain)
        {
            runs.Add(new TextRun(Normalize(plain.Text), IsStruck: null));
        }

        foreach (var run in text.Elements<Run>())
        {
            bool? isStruck = run.RunProperties is { } font ? IsOn(font.GetFirstChild<Strike>()) : null;
            runs.Add(new TextRun(Normalize(FormatRun(run) ?? ""), isStruck));
        }

        return [.. runs];
    }

    private static CellContent JoinRuns(TextRun[] runs, CellStyle style)
    {
        if (runs is [var only] && !(only.IsStruck ?? style.IsStruck))
        {
            return new CellContent(only.Text.Trim());
        }

        var shown = new StringBuilder();
        var struck = new StringBuilder();
        var followsStruck = false;
        foreach (var run in runs)
        {
            var isStruck = run.IsStruck ?? style.IsStruck;
            if (isStruck)
            {
                struck.Append(followsStruck ? run.Text : $" {run.Text}");
            }
            else
            {
                shown.Append(followsStruck ? JoinAcrossGap(shown, run.Text) : run.Text);
            }

            followsStruck = isStruck;
        }

        return new CellContent(shown.ToString().Trim()) { Struck = struck.ToString().Trim() };
    }

    // The words around a struck one get one space between them, whichever spaces were struck with it.
    private static string JoinAcrossGap(StringBuilder before, string after)
    {
        var endsWithSpace = before.Length == 0 || char.IsWhiteSpace(before[^1]);
        if (endsWithSpace)
        {
            return after.TrimStart(' ');
        }

        return after.Length > 0 && char.IsLetterOrDigit(after[0]) ? $" {after}" : after;
    }

    private static string? FormatRun(Run run) =>
        run.RunProperties?.GetFirstChild<VerticalTextAlignment>()?.Val?.InnerText switch
        {
            "superscript" => ConvertScript(run, ScriptText.Raised),
            "subscript" => ConvertScript(run, ScriptText.Lowered),
            _ => run.Text?.Text,
        };

    // The space after an exponent is often raised with it.
    private static string? ConvertScript(Run run, Func<string, string> convert)
    {
        var text = run.Text?.Text;
        if (string.IsNullOrWhiteSpace(text))
        {
            return text;
        }

        var script = text.Trim();
        return text.Replace(script, convert(script), StringComparison.Ordinal);
    }

    // Workbooks escape control characters as XML names do: _x000D_.
    private static string Normalize(string text) => XmlConvert.DecodeName(text).ReplaceLineEndings("\n").Normalize();

    private CellContent FormatValue(string? type, string value, uint formatId)
    {
        if (type == BooleanType)
        {
            return new CellContent(value is "1" or "true" ? "TRUE" : "FALSE");
        }

        if (type == DateType && DateTime.TryParse(value, CultureInfo.InvariantCulture, out var date))
        {
            return new CellContent(_numbers.Format(formatId, date) ?? value);
        }

        if (type is NumberType or null && double.TryParse(value, CultureInfo.InvariantCulture, out var number))
        {
            return _numbers.Format(formatId, number);
        }

        return new CellContent(Normalize(value).Trim());
    }

    private readonly record struct CellStyle(uint NumberFormatId, bool IsStruck);

    /// <summary>Text in one font.</summary>
    /// <param name="IsStruck">Null if it has the cell's font.</param>
    private readonly record struct TextRun(string Text, bool? IsStruck);
}
