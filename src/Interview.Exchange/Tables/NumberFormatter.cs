using System.Globalization;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;
using ExcelNumberFormat;

namespace Interview.Exchange.Tables;

/// <summary>Applies a workbook's number formats.</summary>
internal sealed class NumberFormatter
{
    private const int MaxFormatLength = 255;
    private const double SecondsPerDay = 24 * 60 * 60;

    // The formats that files refer to without defining them (ECMA-376, 18.8.30). Dates by locale become ISO dates.
    private readonly Dictionary<uint, string> _codes = new()
    {
        [1] = "0",
        [2] = "0.00",
        [3] = "#,##0",
        [4] = "#,##0.00",
        [5] = "$#,##0;($#,##0)",
        [6] = "$#,##0;($#,##0)",
        [7] = "$#,##0.00;($#,##0.00)",
        [8] = "$#,##0.00;($#,##0.00)",
        [9] = "0%",
        [10] = "0.00%",
        [11] = "0.00E+00",
        [12] = "# ?/?",
        [13] = "# ??/??",
        [14] = "yyyy-mm-dd",
        [15] = "d-mmm-yy",
        [16] = "d-mmm",
        [17] = "mmm-yy",
        [18] = "h:mm AM/PM",
        [19] = "h:mm:ss AM/PM",
        [20] = "h:mm",
        [21] = "h:mm:ss",
        [22] = "yyyy-mm-dd h:mm",
        [37] = "#,##0;(#,##0)",
        [38] = "#,##0;(#,##0)",
        [39] = "#,##0.00;(#,##0.00)",
        [40] = "#,##0.00;(#,##0.00)",
        [41] = "#,##0;(#,##0);-",
        [42] = "$#,##0;$(#,##0);$-",
        [43] = "#,##0.00;(#,##0.00);-",
        [44] = "$#,##0.00;$(#,##0.00);$-",
        [45] = "mm:ss",
        [46] = "[h]:mm:ss",
        [47] = "mm:ss.0",
        [48] = "##0.0E+0",
    };

    private readonly Dictionary<uint, NumberFormat?> _formats = [];
    private readonly bool _startsIn1904;

    public NumberFormatter(WorkbookPart workbook)
    {
        foreach (var format in workbook.WorkbookStylesPart?.ReadElements<NumberingFormat>(depth: 2) ?? [])
        {
            _codes[format.NumberFormatId?.Value ?? 0] = format.FormatCode?.Value ?? "";
        }

        _startsIn1904 = workbook.ReadElements<WorkbookProperties>(depth: 1).FirstOrDefault()?.Date1904?.Value == true;
    }

    public CellContent Format(uint formatId, double value)
    {
        if (FindFormat(formatId) is not { } format)
        {
            return new CellContent(ShownNumber.Format(value));
        }

        if (format.IsDateTimeFormat || format.IsTimeSpanFormat)
        {
            return FormatTime(format, value);
        }

        // In scientific notation, the library rounds 0.9995 to 10.00E-01 unless it's slightly above the half.
        var isScientific = format.FormatString.Contains("E+", StringComparison.OrdinalIgnoreCase);
        var text = Apply(format, isScientific ? value * (1 + 1e-14) : value);

        // A negative number that rounds to zero has no sign.
        if (value < 0 && ShownNumber.Find(text) == 0 && !format.FormatString.Contains(';', StringComparison.Ordinal))
        {
            text = text.TrimStart('-');
        }

        // A format can also show a negative number in red or in parentheses.
        var isExact = ShownNumber.Find(text) is { } shown && ShownNumber.AreEqual(Math.Abs(shown), Math.Abs(value));
        return new CellContent(text) { Number = new StoredNumber(value, isExact ? null : ShownNumber.Format(value)) };
    }

    /// <summary>Formats a date that's stored as text. Returns null if its cell has no format.</summary>
    public string? Format(uint formatId, DateTime date) =>
        FindFormat(formatId) is { } format ? Apply(format, date) : null;

    // Chinese, Japanese, and Korean workbooks use these IDs for dates and times in their own scripts.
    private static string? FindEastAsianCode(uint formatId) => formatId switch
    {
        32 => "h:mm",
        33 => "h:mm:ss",
        (>= 27 and <= 36) or (>= 50 and <= 58) => "yyyy-mm-dd",
        _ => null,
    };

    private CellContent FormatTime(NumberFormat format, double days)
    {
        // Excel rounds to a second, and carries it into the minutes and hours. The library does that only for a
        // fraction of a second.
        var seconds = Math.Round(days * SecondsPerDay, 3);
        var showsFraction = format.FormatString.Contains(".0", StringComparison.Ordinal);
        var shownDays = days;
        if (!showsFraction)
        {
            shownDays = Math.Round(seconds, MidpointRounding.AwayFromZero) / SecondsPerDay;

            // A whole number of seconds is rarely exact in days, and must not fall just short of it.
            shownDays += Math.CopySign(1e-4 / SecondsPerDay, days);
        }

        var text = Apply(format, shownDays);
        var smallestShownSeconds = format.FormatString.Contains('s', StringComparison.OrdinalIgnoreCase) ? 1 : 60;
        var isExact = showsFraction || seconds % smallestShownSeconds == 0;
        var exactCode = format.IsTimeSpanFormat || days < 1 ? "[h]:mm:ss.000" : "yyyy-mm-dd h:mm:ss.000";
        var unrounded = isExact ? null : Apply(new NumberFormat(exactCode), days);
        return new CellContent(text) { Number = new StoredNumber(days, unrounded) };
    }

    private NumberFormat? FindFormat(uint formatId)
    {
        if (!_formats.TryGetValue(formatId, out var format))
        {
            var code = _codes.GetValueOrDefault(formatId) ?? FindEastAsianCode(formatId);
            var isPlain = code is null or "" or "General" or "@" or { Length: > MaxFormatLength };
            format = isPlain ? null : new NumberFormat(code);
            _formats[formatId] = format;
        }

        return format;
    }

    // Fractions and currencies are padded with spaces to line up.
    private string Apply(NumberFormat format, object value) => string.Join(
        ' ',
        format.Format(value, CultureInfo.InvariantCulture, _startsIn1904)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries));
}
