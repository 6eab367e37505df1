using System.Globalization;
using System.Numerics;

namespace Interview.Simulation.Scenarios;

/// <summary>The value of a fact: a whole number, an exact fraction, a decimal, a yes or no, or a word.</summary>
public closed record FactValue
{
    /// <summary>The value as text, in the form that a learner reads and types.</summary>
    public abstract string Text { get; }

    /// <summary>Determines whether a typed answer matches this value.</summary>
    /// <param name="text">
    /// An integer, a decimal, a fraction such as <c>2/3</c>, a percentage such as <c>66.7%</c>, <c>yes</c>, <c>no</c>,
    /// or a word. A decimal or percentage matches if it equals the value rounded to the same number of digits.
    /// </param>
    /// <remarks>
    /// 2/3 matches <c>2/3</c>, <c>4/6</c>, <c>0.667</c>, <c>0,667</c>, <c>66.7 %</c>, and <c>67%</c>, but not
    /// <c>0.66</c>. An integer (including <c>0%</c>, <c>1.0</c>, and <c>100%</c>) must match exactly, so that "never"
    /// isn't accepted for "rarely". Midpoints round away from 0. Words are case-insensitive. The rules are
    /// culture-invariant.
    /// </remarks>
    public abstract bool IsMatchedBy(string text);
}

/// <summary>A fact value that is an integer, such as a count.</summary>
public sealed record WholeValue(int Number) : FactValue
{
    /// <inheritdoc/>
    public override string Text => Number.ToString(CultureInfo.InvariantCulture);

    /// <inheritdoc/>
    public override bool IsMatchedBy(string text) => NumberText.Read(text)?.Matches(Fraction.Of(Number, 1)) == true;
}

/// <summary>A fact value that is an exact share or ratio.</summary>
public sealed record FractionValue(Fraction Number) : FactValue
{
    /// <inheritdoc/>
    public override string Text => Number.ToString();

    /// <inheritdoc/>
    public override bool IsMatchedBy(string text) => NumberText.Read(text)?.Matches(Number) == true;
}

/// <summary>A floating-point fact value, for numbers that aren't exact fractions, such as 1 - 1/e.</summary>
/// <param name="Number">
/// A finite number. Only 12 significant digits count, because the rest are machine-dependent.
/// </param>
/// <param name="Digits">How many decimals to show, from 0 to 12.</param>
public sealed record DecimalValue(double Number, int Digits) : FactValue
{
    private const int SignificantDigits = 12;

    /// <inheritdoc/>
    /// <remarks>Shows extra decimals if rounding would make a non-integer look like an integer.</remarks>
    public override string Text
    {
        get
        {
            var exact = Exact;
            var digits = Digits;
            while (!exact.IsWhole && digits < SignificantDigits && Rounded(exact, digits).IsWhole)
            {
                digits++;
            }

            return Number.ToString($"F{digits}", CultureInfo.InvariantCulture);
        }
    }

    private Fraction Exact => Fraction.Near(Number, SignificantDigits);

    /// <inheritdoc/>
    public override bool IsMatchedBy(string text) => NumberText.Read(text)?.Matches(Exact) == true;

    private static Fraction Rounded(Fraction number, int digits) =>
        Fraction.Of(number.Rounded(digits), BigInteger.Pow(10, digits));
}

/// <summary>A Boolean fact value, displayed as "yes" or "no".</summary>
public sealed record YesNoValue(bool IsYes) : FactValue
{
    /// <inheritdoc/>
    public override string Text => IsYes ? "yes" : "no";

    /// <inheritdoc/>
    public override bool IsMatchedBy(string text) => text.Trim().Equals(Text, StringComparison.OrdinalIgnoreCase);
}

/// <summary>A textual fact value: one of several named outcomes, or the reason that there is no number.</summary>
/// <param name="Word">The word or words, such as <c>reads only</c>.</param>
public sealed record WordValue(string Word) : FactValue
{
    /// <inheritdoc/>
    public override string Text => Word;

    /// <inheritdoc/>
    /// <remarks>"For ever" matches "forever", because earlier versions spelled it that way.</remarks>
    public override bool IsMatchedBy(string text) =>
        Normalize(text.Trim()).Equals(Normalize(Word), StringComparison.OrdinalIgnoreCase);

    private static string Normalize(string words) =>
        words.Replace("for ever", "forever", StringComparison.OrdinalIgnoreCase);
}
