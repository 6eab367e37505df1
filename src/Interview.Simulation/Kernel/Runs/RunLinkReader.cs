using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using System.Text;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Reads the text of a link from left to right; see <see cref="RunLink"/>.</summary>
internal sealed class RunLinkReader(string text)
{
    /// <summary>The shift of the last digit that a 16-bit choice can need, at five bits per digit.</summary>
    private const int LastShift = 15;

    private const int EscapeHexDigits = 4;

    private int _at;

    /// <summary>Creates a parse exception for a zero-based position.</summary>
    public static FormatException Fault(int at, string expected) =>
        new(string.Create(CultureInfo.InvariantCulture, $"Character {at + 1}: {expected}."));

    public RunId Read()
    {
        var format = ReadPart("the format version");
        if (!string.Equals(format, $"{RunLink.Format}", StringComparison.Ordinal))
        {
            throw Fault(0, $"format \"{format}\" is unknown, expected format {RunLink.Format}");
        }

        var scenario = Unescape("the scenario");
        var version = Number<int>("the scenario version");
        var seed = Number<ulong>("the seed");
        var settings = Unescape("the settings");
        return new(scenario, version, settings, seed, ReadChoices());
    }

    /// <summary>The text up to the next dot, which is skipped.</summary>
    private string ReadPart(string what)
    {
        var dot = text.IndexOf('.', _at);
        if (dot < 0)
        {
            throw Fault(text.Length, $"expected a dot after {what}");
        }

        var part = text[_at..dot];
        _at = dot + 1;
        return part;
    }

    private T Number<T>(string what)
        where T : IBinaryInteger<T>
    {
        var start = _at;
        if (!T.TryParse(ReadPart(what), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
        {
            throw Fault(start, $"expected {what}, a number from {FormatRange<T>()}");
        }

        return number;
    }

    private static string FormatRange<T>() =>
        typeof(T) == typeof(int) ? $"{int.MinValue} to {int.MaxValue}" : $"{ulong.MinValue} to {ulong.MaxValue}";

    private string Unescape(string what)
    {
        var start = _at;
        var part = ReadPart(what);
        var plain = new StringBuilder();
        for (var i = 0; i < part.Length; i++)
        {
            switch (part[i])
            {
                case '_':
                    plain.Append('=');
                    break;
                case '~' when part.AsSpan(i + 1) is ['~', ..]:
                    plain.Append('&');
                    i++;
                    break;
                case '~':
                    plain.Append(Escaped(part.AsSpan(i + 1), start + i + 1));
                    i += EscapeHexDigits;
                    break;
                case '-':
                case var letter when char.IsAsciiLetterOrDigit(letter):
                    plain.Append(part[i]);
                    break;
                default:
                    throw Fault(start + i, $"'{part[i]}' isn't allowed here; expected a letter, a digit, -, _ or ~");
            }
        }

        return plain.ToString();
    }

    private static char Escaped(ReadOnlySpan<char> after, int at)
    {
        for (var i = 0; i < EscapeHexDigits; i++)
        {
            if (i == after.Length || !char.IsAsciiHexDigit(after[i]))
            {
                throw Fault(at + i, "expected ~ or four hexadecimal digits after ~");
            }
        }

        var digits = after[..EscapeHexDigits];
        return (char)ushort.Parse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
    }

    private ImmutableArray<ushort> ReadChoices()
    {
        var choices = ImmutableArray.CreateBuilder<ushort>();
        while (_at < text.Length)
        {
            choices.Add(ReadChoice());
        }

        return choices.ToImmutable();
    }

    private ushort ReadChoice()
    {
        var choice = 0;
        for (var shift = 0; ; shift += RunLink.BitsPerDigit)
        {
            if (_at == text.Length)
            {
                throw Fault(_at, "the last choice is incomplete; expected a letter, a digit, - or _");
            }

            var digit = RunLink.Digits.IndexOf(text[_at], StringComparison.Ordinal);
            if (digit < 0)
            {
                throw Fault(_at, $"'{text[_at]}' isn't allowed here; expected a letter, a digit, - or _");
            }

            choice |= (digit & RunLink.ValueMask) << shift;
            if (shift > LastShift || choice > ushort.MaxValue)
            {
                throw Fault(_at, $"expected a choice up to {ushort.MaxValue}");
            }

            _at++;
            if (digit < RunLink.ContinuationBit)
            {
                return (ushort)choice;
            }
        }
    }
}
