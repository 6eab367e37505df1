namespace Interview.Questions.Pictures;

/// <summary>A source line of a text-based diagram.</summary>
/// <param name="Line">The line of the file, from 1.</param>
/// <param name="Before">The text before the first colon.</param>
/// <param name="Words">The text after the first colon, or empty if there is none.</param>
internal sealed record PictureLine(int Line, string Before, string Words)
{
    /// <summary>Cuts a line at its first colon.</summary>
    public static PictureLine Of(int line, string text)
    {
        var colon = text.IndexOf(':', StringComparison.Ordinal);
        return colon < 0
            ? new PictureLine(line, text.Trim(), "")
            : new PictureLine(line, text[..colon].Trim(), text[(colon + 1)..].Trim());
    }
}
