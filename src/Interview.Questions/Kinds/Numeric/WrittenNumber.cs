using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>
/// A number as people write it: <c>2,300</c>, <c>~12 500</c>, <c>1.5 × 10^6</c>, <c>2/3</c>, <c>1½</c>, <c>three</c>.
/// </summary>
/// <param name="Values">The possible values, likeliest first, or empty if the separators are invalid.</param>
/// <param name="IsFraction">Whether it is a quotient, and so wasn't rounded.</param>
/// <param name="Rest">What follows, such as <c>k</c> or <c>ms</c>.</param>
public sealed partial record WrittenNumber(ImmutableArray<decimal> Values, bool IsFraction, string Rest)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    private const char MinusSign = '\u2212';
    private const char FractionSlash = '\u2044';
    private const string Superscripts = "⁰¹²³⁴⁵⁶⁷⁸⁹⁻";
    private const string PlainDigits = "0123456789-";
    private const string VulgarFractions = "½⅓⅔¼¾⅕⅖⅗⅘⅙⅚⅛⅜⅝⅞⅒";

    /// <summary>The quotient for each of <see cref="VulgarFractions"/>, in the same order.</summary>
    private static readonly string[] Quotients =
    [
        "1/2", "1/3", "2/3", "1/4", "3/4", "1/5", "2/5", "3/5", "4/5", "1/6", "5/6", "1/8", "3/8", "5/8", "7/8", "1/10",
    ];

    /// <summary>The number words, each at the index of its value.</summary>
    private static readonly string[] Words =
    [
        "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
        "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen", "twenty",
    ];

    /// <summary>Reads a text; null if it does not begin with a number.</summary>
    public static WrittenNumber? Read(string text)
    {
        if (text.Length > NumberParts.MaxLength)
        {
            return null;
        }

        var plain = InDigits(text);
        if (FractionRegex().Match(plain) is { Success: true } fraction)
        {
            return new WrittenNumber(Quotient(fraction.Groups), IsFraction: true, fraction.Groups["rest"].Value);
        }

        var number = NumberParts.Cut(plain);
        return number is null ? null : new WrittenNumber([.. number.Values()], IsFraction: false, number.Unit);
    }

    /// <summary>Whether a word is a number.</summary>
    internal static bool IsNumber(string word) => Words.Contains(word, StringComparer.OrdinalIgnoreCase);

    /// <summary>Converts a number to plain digits, and strips filler such as "about".</summary>
    private static string InDigits(string text)
    {
        var plain = text.Trim().TrimEnd('.').Replace(MinusSign, '-').Replace(FractionSlash, '/');
        plain = HedgeRegex().Replace(plain, "");
        plain = FirstWordRegex().Replace(plain, match => ConvertNumberWord(match.Value));
        plain = SuperscriptExponentRegex().Replace(plain, match => ConvertSuperscript(match.Value));
        plain = ThousandsSeparatorRegex().Replace(plain, "");
        plain = string.Concat(plain.Select(ExpandVulgarFraction)).Trim();

        // A power of ten at the very start has no factor before it.
        return PowerOfTenRegex().Replace(plain, power => power.Index == 0 ? "1e" : "e");
    }

    /// <summary>Converts a word such as "three" to digits, and leaves any other text as it is.</summary>
    public static string ConvertNumberWord(string word)
    {
        var number = Array.IndexOf(Words, word.ToLowerInvariant());
        return number >= 0 ? number.ToString(CultureInfo.InvariantCulture) : word;
    }

    private static string ConvertSuperscript(string exponent)
    {
        var digits = exponent.Select(character => PlainDigits[Superscripts.IndexOf(character)]);
        return $"^{string.Concat(digits)}";
    }

    private static string ExpandVulgarFraction(char character)
    {
        var index = VulgarFractions.IndexOf(character);
        return index >= 0 ? $" {Quotients[index]}" : $"{character}";
    }

    private static ImmutableArray<decimal> Quotient(GroupCollection parts)
    {
        var whole = Part("whole");
        var numerator = Part("above");
        var denominator = Part("below");
        if (denominator == 0)
        {
            return [];
        }

        var sign = parts["minus"].Success ? -1 : 1;
        return [sign * (whole + (numerator / denominator))];

        decimal Part(string name) => parts[name] is { Success: true } part
            ? decimal.Parse(part.Value, NumberStyles.Number, CultureInfo.InvariantCulture)
            : 0;
    }

    [GeneratedRegex(@"^([~≈=]|about|around|roughly|approximately|approx\.?)\s*", Options, Timeout.Infinite)]
    private static partial Regex HedgeRegex();

    [GeneratedRegex("^[a-z]+", Options, Timeout.Infinite)]
    private static partial Regex FirstWordRegex();

    [GeneratedRegex($"(?<=10)[{Superscripts}]+", Options, Timeout.Infinite)]
    private static partial Regex SuperscriptExponentRegex();

    /// <summary>Blanks, apostrophes and underscores between thousands.</summary>
    [GeneratedRegex(@"(?<=[0-9])[\s'’_](?=[0-9]{3}(?![0-9]))", Options, Timeout.Infinite)]
    private static partial Regex ThousandsSeparatorRegex();

    [GeneratedRegex(@"(^|(?<=[0-9])\s*[x×*·]\s*)10\s*(\^|\*\*)\s*(?=-?[0-9])", Options, Timeout.Infinite)]
    private static partial Regex PowerOfTenRegex();

    [GeneratedRegex(
        @"^(?<minus>-\s*)?((?<whole>[0-9]{1,12})\s+)?(?<above>[0-9]{1,12}(,[0-9]{3}){0,3})\s*(/|in|out of)\s*"
        + @"(?<below>[0-9]{1,12}(,[0-9]{3}){0,3})(?![0-9.,])\s*(?<rest>.*)$",
        Options,
        Timeout.Infinite)]
    private static partial Regex FractionRegex();
}
