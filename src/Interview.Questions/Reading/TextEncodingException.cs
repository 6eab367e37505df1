namespace Interview.Questions.Reading;

/// <summary>The exception for a file that <see cref="TextFile"/> can't decode. Users see its message.</summary>
/// <param name="hasNull">Whether the first character that can't be read is a null.</param>
public sealed class TextEncodingException(int line, bool hasNull) : FormatException
{
    internal const string Cause = "This file isn't UTF-8 text.";

    private const string SaveAsUtf8 = "Save it with the UTF-8 encoding (in Excel, as CSV UTF-8).";

    /// <summary>The one-based line of the first character that can't be read.</summary>
    public int Line { get; } = line;

    /// <summary>How to fix the file. Saving it again wouldn't remove a stray null.</summary>
    public string Advice { get; } = hasNull ? $"{SaveAsUtf8} Remove any null characters." : SaveAsUtf8;

    public override string Message => $"{Cause} {Advice}";
}
