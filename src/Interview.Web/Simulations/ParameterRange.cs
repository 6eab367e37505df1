using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Web.Simulations;

/// <summary>Formats a scenario parameter's allowed range, with its unit.</summary>
internal static class ParameterRange
{
    /// <summary>Returns a range such as <c>1 to 60 seconds</c>, or empty for a non-numeric parameter.</summary>
    public static string Describe(Parameter parameter, Settings settings) => parameter switch
    {
        WholeNumber number => FormatRange(number.Min, settings.Largest(number), number.Unit),
        DecimalNumber number => FormatRange(number.Min, number.Max, number.Unit),
        Switch or OneOf => "",
    };

    private static string FormatRange(decimal min, decimal max, string unit) =>
        string.Create(CultureInfo.InvariantCulture, $"{min:#,0.####} to {max:#,0.####} {unit}").TrimEnd();
}
