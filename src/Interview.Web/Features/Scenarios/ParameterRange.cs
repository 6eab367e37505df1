using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Web.Features.Scenarios;

/// <summary>Between what a setting may lie, in words: a number means nothing without its unit.</summary>
internal static class ParameterRange
{
    /// <summary>Such as <c>1 to 60 seconds</c>; empty for a setting that is no number.</summary>
    public static string Of(Parameter parameter, Settings settings) => parameter switch
    {
        WholeNumber number => Words(number.Min, settings.Largest(number), number.Unit),
        DecimalNumber number => Words(number.Min, number.Max, number.Unit),
        _ => "",
    };

    private static string Words(decimal least, decimal most, string unit) =>
        string.Create(CultureInfo.InvariantCulture, $"{least:#,0.####} to {most:#,0.####} {unit}").TrimEnd();
}
