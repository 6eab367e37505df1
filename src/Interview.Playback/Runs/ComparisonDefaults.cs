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
        WholeNumber whole => Format(settings.Whole(whole.Name) is var now && now < settings.Largest(whole)
            ? now + 1
            : now - 1),
        DecimalNumber number => Format(settings.Number(number.Name) is var now && now < number.Max
            ? Math.Round((now + number.Max) / 2, 4, MidpointRounding.AwayFromZero)
            : number.Min),
        OneOf of => of.Values[(of.Values.IndexOf(settings.Text(of.Name)) + 1) % of.Values.Length],
        _ => settings.IsOn(parameter.Name) ? Switch.Off : Switch.On,
    };

    private static string Format(decimal number) => number.ToString("0.############", CultureInfo.InvariantCulture);
}
