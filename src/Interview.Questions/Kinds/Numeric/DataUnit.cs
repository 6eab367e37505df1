using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>A unit of data, such as <c>MB</c>, <c>GiB</c>, or <c>gigabits</c>.</summary>
/// <param name="Power">1 for kilo, 2 for mega, and so on.</param>
/// <param name="Bits">1 for bits, 8 for bytes, or null if lowercase leaves it open, as in <c>gb</c>.</param>
public sealed partial record DataUnit(int Power, bool IsBinary, int? Bits)
{
    private const string Prefixes = " kmgtpe";

    public static DataUnit? Parse(string word)
    {
        var match = UnitRegex().Match(word);
        if (!match.Success)
        {
            return null;
        }

        var power = match.Groups["prefix"].Success ? Prefixes.IndexOf(char.ToLowerInvariant(word[0])) : 0;
        int? bits = match.Groups["unit"].Value switch
        {
            "b" => char.IsUpper(word[0]) ? 1 : null,
            var unit => unit.StartsWith("bit", StringComparison.OrdinalIgnoreCase) ? 1 : 8,
        };
        return new DataUnit(power, match.Groups["binary"].Success, bits);
    }

    /// <summary>Converts a value. Engineers say "GB" for both 1,000 and 1,024 MB, so both results are listed.</summary>
    internal decimal[] Convert(decimal value, DataUnit target)
    {
        if (IsBinary != target.IsBinary)
        {
            return [];
        }

        var inTargetBits = value * (Bits ?? target.Bits ?? 8) / (target.Bits ?? 8);
        return IsBinary ? [Scale(1024)] : [Scale(1000), Scale(1024)];

        decimal Scale(int step) => inTargetBits * (long)Math.Pow(step, Power) / (long)Math.Pow(step, target.Power);
    }

    [GeneratedRegex(
        "^((?<prefix>kilo|mega|giga|tera|peta|exa|[kmgtpe])(?<binary>i)?)?(?<unit>bytes?|bits?|b)$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        Timeout.Infinite)]
    private static partial Regex UnitRegex();
}
