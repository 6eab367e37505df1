using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>A slider or a choice in a scenario's widget.</summary>
/// <param name="Parameter">The setting that it changes.</param>
/// <param name="Label">Its name.</param>
/// <param name="Values">The values that it offers, as in URLs.</param>
public sealed record WidgetControl(Parameter Parameter, string Label, ImmutableArray<string> Values)
{
    /// <summary>A few words beside the label.</summary>
    public string Note { get; init; } = "";

    /// <summary>The color of a main control. Null for one under "More settings".</summary>
    public int? Hue { get; init; }

    /// <summary>What a slider shows instead of 0, if that has a special meaning.</summary>
    public string? ZeroLabel { get; init; }

    public string Name => Parameter.Name;

    public bool IsSlider => Parameter is WholeNumber or DecimalNumber;

    /// <summary>Whether the slider skips values, which then have to be typed.</summary>
    public bool IsSampled =>
        Parameter is WholeNumber range ? Values.Length <= range.Max - range.Min : Parameter is DecimalNumber;

    /// <summary>What follows the number on the handle. It's empty for a count, whose label names the unit.</summary>
    public string Unit => ParameterUnit switch
    {
        "seconds" => " s",
        "milliseconds" => " ms",
        "minutes" => " min",
        "meters" => " m",
        "×" => "×",
        "percent" or "%" => "%",
        "s" or "ms" or "m" or "days" or "GB" or "MB/s" => $" {ParameterUnit}",
        _ => "",
    };

    private string? ParameterUnit => Parameter switch
    {
        WholeNumber range => range.Unit,
        DecimalNumber range => range.Unit,
        Switch or OneOf => null,
    };

    public static WidgetControl Create(Parameter parameter, string label) => new(parameter, label, parameter switch
    {
        WholeNumber range => Format(SliderScale.ListStops(range.Min, range.Max, isInteger: true)),
        DecimalNumber range => Format(SliderScale.ListStops(range.Min, range.Max, isInteger: false)),
        OneOf choice => choice.Values.RemoveRange(choice.UnlistedValues, StringComparer.Ordinal),
        Switch => [Switch.Off, Switch.On],
    });

    /// <summary>Adds a slider stop or an option for the value in each of the given settings.</summary>
    internal WidgetControl Including(IEnumerable<Settings> required)
    {
        var values = Values.Union(required.Select(settings => settings.Text(Name)), StringComparer.Ordinal);
        return Parameter switch
        {
            OneOf choice => this with { Values = [.. choice.Values.Intersect(values, StringComparer.Ordinal)] },
            Switch => this,
            WholeNumber or DecimalNumber =>
                this with { Values = [.. values.OrderBy(value => decimal.Parse(value, CultureInfo.InvariantCulture))] },
        };
    }

    private static ImmutableArray<string> Format(IEnumerable<decimal> stops) =>
        [.. stops.Select(stop => stop.ToString("0.############", CultureInfo.InvariantCulture))];
}
