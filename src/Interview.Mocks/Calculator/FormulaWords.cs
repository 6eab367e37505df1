using Interview.Questions.Kinds.Numeric;

namespace Interview.Mocks.Calculator;

/// <summary>What a word means in a formula. The units and multipliers are those of a quiz's answers.</summary>
internal static class FormulaWords
{
    private const int BitsPerByte = 8;

    private static readonly string[] ArithmeticWords =
        ["x", "of", "times", "per", "a", "an", "divided", "squared", "cubed", "dozen"];

    /// <summary>Finds a unit of time, data, or rate, such as <c>day</c>, <c>GiB</c>, or <c>qps</c>.</summary>
    public static Measure? FindUnit(string word)
    {
        // "Mbps" is "Mbit" per second, "kqps" is "k" per second, and "qps" has only its period.
        var phrase = UnitPhrase.Parse(word);
        if (phrase.Periods is not [var period])
        {
            return FindTime(word) ?? FindSize(word);
        }

        var amount = phrase.Words is [var name] ? FindSize(name) ?? FindMultiplier(name) : Measure.One;
        return amount?.Divide(FindTime(period)!);
    }

    /// <summary>Finds a multiplier, such as <c>k</c>, <c>million</c>, or <c>%</c>.</summary>
    /// <remarks>"5m" is millions, which estimates have more of than minutes. "500 B" is bytes.</remarks>
    public static Measure? FindMultiplier(string word) => word switch
    {
        "b" or "B" => null,
        "mm" or "MM" => new Measure(1e6),
        "G" => new Measure(1e9),
        "T" => new Measure(1e12),
        _ => Units.Factor(word) is { } factor ? new Measure((double)factor) : null,
    };

    /// <summary>Whether a word only says what's counted, so that ignoring it can't change the value.</summary>
    public static bool IsLabel(string word)
    {
        if (ArithmeticWords.Contains(word, StringComparer.OrdinalIgnoreCase))
        {
            return false;
        }

        // "One" is seldom part of the number, as in "500 B for one link".
        var isNumber = word != "one" && WrittenNumber.Read(NumberPhrase.Normalize(word)) is not null;
        return !isNumber && FindMultiplier(word) is null && FindSize(word) is null;
    }

    private static Measure? FindTime(string word) =>
        Units.PeriodSeconds(word) is { } seconds ? new Measure((double)seconds, SecondPower: 1) : null;

    private static Measure? FindSize(string word)
    {
        if (DataUnit.Parse(word) is not { } unit)
        {
            return null;
        }

        // People who don't press Shift mean bytes by "mb".
        var size = Math.Pow(unit.IsBinary ? 1024 : 1000, unit.Power);
        return new Measure(size * (unit.Bits ?? BitsPerByte) / BitsPerByte, BytePower: 1);
    }
}
