using System.Globalization;

namespace Interview.Simulation.Programs;

/// <summary>Numbers a program's text literals, such as <c>'paid'</c>, so that its states hold only integers.</summary>
public sealed class TextValues
{
    /// <summary>Stands for SQL's NULL and Redis's nil.</summary>
    internal const long Null = FirstValue - 1;

    /// <summary>Far above any numeric literal.</summary>
    private const long FirstValue = 1_000_000_000_000_037;

    private readonly List<string> _texts = [];

    public bool IsEmpty => _texts.Count == 0;

    /// <summary>Allows only characters that need no escaping in SQL or in redis-cli.</summary>
    internal static bool IsValid(string text) =>
        text.Length is > 0 and <= ProgramRules.MaxNameLength
        && text.All(character =>
            char.IsAsciiLetterOrDigit(character) || " -+.:_@".Contains(character, StringComparison.Ordinal));

    internal static long ZeroIfNull(long value) => value == Null ? 0 : value;

    internal long GetOrAdd(string text)
    {
        if (!Contains(text))
        {
            _texts.Add(text);
        }

        return FirstValue + _texts.IndexOf(text);
    }

    internal bool Contains(string text) => _texts.Contains(text, StringComparer.Ordinal);

    internal bool IsText(long value) => value >= FirstValue && value < FirstValue + _texts.Count;

    /// <summary>Returns the word for a value, or null if it's a number.</summary>
    public string? Find(long value)
    {
        if (value == Null)
        {
            return "NULL";
        }

        return IsText(value) ? _texts[(int)(value - FirstValue)] : null;
    }

    internal string Format(long value) => Find(value) ?? value.ToString(CultureInfo.InvariantCulture);

    internal string FormatLiteral(long value) => IsText(value) ? $"'{Find(value)}'" : Format(value);
}
