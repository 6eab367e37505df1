using System.Text.RegularExpressions;

namespace Interview.Mocks.Calculator;

/// <summary>The tokens of a formula. Each matches only at the position where the search starts.</summary>
internal static partial class FormulaTokens
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    /// <summary>Finds only where a number ends. The quiz's reader decides what it's worth.</summary>
    [GeneratedRegex(
        @"\G ?(10[⁰¹²³⁴-⁹⁻]+|([0-9]+ ?)?[¼-¾⅒-⅞]"
        + @"|(([0-9]{1,3}( [0-9]{3})+(?![0-9])|[0-9]+)([.,_'’][0-9]+)*|\.[0-9]+)(e[+-]?[0-9]+)?)",
        Options,
        Timeout.Infinite)]
    public static partial Regex Number { get; }

    [GeneratedRegex(@"\G ?(\p{L}+|%)", Options, Timeout.Infinite)]
    public static partial Regex Word { get; }

    /// <summary>A "B" right after the digits, which may be billions or bytes.</summary>
    [GeneratedRegex(@"\G(?<=[0-9])b(?![\p{L}0-9])", Options, Timeout.Infinite)]
    public static partial Regex AttachedB { get; }

    /// <summary>The last such "B". Unlike the tokens, it's searched for in the whole formula.</summary>
    [GeneratedRegex(@"(?<=[0-9])b(?![\p{L}0-9])", Options | RegexOptions.RightToLeft, Timeout.Infinite)]
    public static partial Regex LastAttachedB { get; }

    [GeneratedRegex(@"\G \p{L}[\p{L}'’-]*", Options, Timeout.Infinite)]
    public static partial Regex Label { get; }

    [GeneratedRegex(@"\G(/| (per|an?|each|every) )(?=\p{L})", Options, Timeout.Infinite)]
    public static partial Regex Per { get; }

    [GeneratedRegex(@"\G ?[+−–-]", Options, Timeout.Infinite)]
    public static partial Regex Sign { get; }

    [GeneratedRegex(@"\G ?([*×·⋅]|(x|of|times)(?!\p{L}))", Options, Timeout.Infinite)]
    public static partial Regex Times { get; }

    [GeneratedRegex(@"\G ?([/÷]|(per|an?|every|divided by)(?!\p{L}))", Options, Timeout.Infinite)]
    public static partial Regex DividedBy { get; }

    [GeneratedRegex(@"\G ?(\^|\*\*)", Options, Timeout.Infinite)]
    public static partial Regex Power { get; }

    [GeneratedRegex(@"\G ?\(", Options, Timeout.Infinite)]
    public static partial Regex Open { get; }

    [GeneratedRegex(@"\G ?\)", Options, Timeout.Infinite)]
    public static partial Regex Close { get; }
}
