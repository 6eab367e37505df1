using System.Globalization;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>A number with its unit.</summary>
/// <param name="Value">The number, exact to 28 digits.</param>
/// <param name="Unit">The unit, such as <c>s</c> or <c>%</c>; empty if there is none.</param>
public sealed record Quantity(decimal Value, string Unit)
{
    private const string Digits = "0.############################";
    private const string GroupedDigits = "#,##" + Digits;

    /// <summary>Formats the number without trailing zeros, then a space and the unit, in invariant culture.</summary>
    public override string ToString() => Format(Digits);

    /// <summary>Formats for display, with thousands separators and no space before <c>%</c>.</summary>
    public string ToText() => Format(GroupedDigits).Replace(" %", "%", StringComparison.Ordinal);

    /// <summary>Determines whether two numbers differ by at most this quantity.</summary>
    /// <remarks>The values are halved because their difference could overflow a decimal.</remarks>
    internal bool Spans(decimal a, decimal b) => Math.Abs((a / 2) - (b / 2)) <= Value / 2;

    private string Format(string format)
    {
        var withoutNegativeZero = Value == 0 ? 0 : Value;
        var number = withoutNegativeZero.ToString(format, CultureInfo.InvariantCulture);
        return Unit.Length == 0 ? number : $"{number} {Unit}";
    }
}
