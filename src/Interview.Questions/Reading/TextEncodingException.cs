namespace Interview.Questions.Reading;

/// <summary>The exception for a file that <see cref="TextFile"/> can't decode. Users see its message.</summary>
internal sealed class TextEncodingException(int line) : FormatException($"{Cause} {Advice}")
{
    public const string Cause = "This file isn't UTF-8 text.";
    public const string Advice = "Save it with the UTF-8 encoding (in Excel, as CSV UTF-8).";

    /// <summary>The one-based line of the first character that can't be read.</summary>
    public int Line { get; } = line;
}
