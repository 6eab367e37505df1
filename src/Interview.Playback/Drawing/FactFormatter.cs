using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Drawing;

/// <summary>Formats a number the way a person would say it: "2.4%", "12,010", "about 0.16 seconds".</summary>
public static class FactFormatter
{
    /// <summary>A fact's value with its unit, rounded if it isn't exact.</summary>
    public static string Format(Fact fact) => fact.Value switch
    {
        WholeValue whole => WithUnit(whole.Number.ToString("N0", CultureInfo.InvariantCulture), fact.Definition),
        FractionValue fraction => FormatNumber(fraction.Number.ToDouble(), fact.Definition),
        DecimalValue number => FormatNumber(number.Number, fact.Definition),
        YesNoValue or WordValue => fact.Value.Text,
    };

    /// <summary>Formats a number with its unit, or as a percentage if it has no unit and is between 0 and 1.</summary>
    private static string FormatNumber(double number, FactDefinition definition) =>
        definition.Unit.Length == 0 && number is > 0 and < 1
            ? Prose.FormatPercent(number)
            : WithUnit(Prose.FormatNumber(number), definition);

    private static string WithUnit(string number, FactDefinition definition) =>
        $"{number} {definition.GetUnit(number)}".TrimEnd();
}
