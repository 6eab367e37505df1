using System.Globalization;

namespace Interview.Playback.Playground;

/// <summary>Formats numbers and pasted text for the Try pages.</summary>
public static class TryPageText
{
    public static string FormatNumber(int number) => number.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Truncates text to a maximum length without splitting an emoji.</summary>
    public static string Truncate(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        var length = maxLength - 1;
        if (char.IsHighSurrogate(text[length - 1]))
        {
            length--;
        }

        return $"{text.AsSpan(0, length)}…";
    }
}
