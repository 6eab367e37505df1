using System.ComponentModel;
using System.Globalization;
using System.Runtime.CompilerServices;

namespace Interview.Simulation.Clusters;

/// <summary>An interpolated string handler that formats a note only if the run is being traced.</summary>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <remarks>Used by the compiler, so notes cost nothing in untraced runs.</remarks>
[InterpolatedStringHandler]
[EditorBrowsable(EditorBrowsableState.Never)]
public ref struct NoteText<TMessage>
{
    private DefaultInterpolatedStringHandler _text;

    /// <summary>Creates the handler for an interpolated string.</summary>
    /// <param name="literalLength">The number of literal characters.</param>
    /// <param name="formattedCount">The number of interpolation expressions.</param>
    /// <param name="effects">The effects that receive the note.</param>
    /// <param name="isKept">Whether formatting should proceed.</param>
    public NoteText(int literalLength, int formattedCount, Effects<TMessage> effects, out bool isKept)
    {
        isKept = effects.KeepsNotes;
        _text = isKept ? new(literalLength, formattedCount, CultureInfo.InvariantCulture) : default;
    }

    /// <summary>Appends literal text.</summary>
    public void AppendLiteral(string text) => _text.AppendLiteral(text);

    /// <summary>Appends a formatted value.</summary>
    public void AppendFormatted<T>(T value) => _text.AppendFormatted(value);

    /// <summary>Appends a formatted value.</summary>
    /// <param name="format">The format string.</param>
    public void AppendFormatted<T>(T value, string? format) => _text.AppendFormatted(value, format);

    internal string ToText() => _text.ToStringAndClear();
}
