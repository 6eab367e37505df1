using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Runs;

/// <summary>Picks a different parameter value to start a comparison with.</summary>
internal static class ComparisonDefaults
{
    /// <summary>Returns a parameter's next value, or a lower one if it's already at its maximum.</summary>
    /// <param name="settings">The settings that contain the current value.</param>
    public static string GetAlternative(Parameter parameter, Settings settings) => parameter switch
    {
        WholeNumber whole => Format(GetOtherWholeNumber(whole, settings)),
        DecimalNumber number => Format(GetOtherDecimal(number, settings)),
        OneOf choice => GetNextChoice(choice, settings),
        Switch => settings.IsOn(parameter.Name) ? Switch.Off : Switch.On,
    };

    private static int GetOtherWholeNumber(WholeNumber parameter, Settings settings)
    {
        var current = settings.Whole(parameter.Name);
        return current < settings.Largest(parameter) ? current + 1 : current - 1;
    }

    private static decimal GetOtherDecimal(DecimalNumber parameter, Settings settings)
    {
        var current = settings.Number(parameter.Name);
        if (current >= parameter.Max)
        {
            return parameter.Min;
        }

        return Math.Round((current + parameter.Max) / 2, 4, MidpointRounding.AwayFromZero);
    }

    private static string GetNextChoice(OneOf parameter, Settings settings)
    {
        var index = parameter.Values.IndexOf(settings.Text(parameter.Name));
        return parameter.Values[(index + 1) % parameter.Values.Length];
    }

    private static string Format(decimal number) => number.ToString("0.############", CultureInfo.InvariantCulture);
}
