using System.Globalization;
using System.Runtime.CompilerServices;

namespace Interview.Simulation;

/// <summary>An interpolated string handler that formats with the invariant culture.</summary>
/// <param name="literalLength">The number of literal characters.</param>
/// <param name="formattedCount">The number of interpolation expressions.</param>
[InterpolatedStringHandler]
internal ref struct InvariantText(int literalLength, int formattedCount)
{
    private DefaultInterpolatedStringHandler _text = new(literalLength, formattedCount, CultureInfo.InvariantCulture);

    /// <summary>Formats an interpolated string with the invariant culture.</summary>
    public static string Text(InvariantText sentence) => sentence._text.ToStringAndClear();

    public void AppendLiteral(string text) => _text.AppendLiteral(text);

    public void AppendFormatted<T>(T value) => _text.AppendFormatted(value);

    public void AppendFormatted<T>(T value, string? format) => _text.AppendFormatted(value, format);
}
