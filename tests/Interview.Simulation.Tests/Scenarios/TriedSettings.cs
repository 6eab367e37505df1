using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>
/// Chooses a scenario's test settings: all combinations if there are few; otherwise the defaults, the extremes, and a
/// random sample.
/// </summary>
internal static class TriedSettings
{
    private const int MaxCombinations = 40;
    private const int Draws = 12;
    private const int LongRange = 7;

    public static IEnumerable<Settings> Of(IScenario scenario)
    {
        var queries = scenario.Parameters.Any(IsLong) || scenario.Parameters.Aggregate(1, Times) > MaxCombinations
            ? Some(scenario)
            : scenario.Parameters.Aggregate(
                (IEnumerable<string>)[string.Empty],
                (begun, parameter) => begun.SelectMany(query => Values(parameter).Select(value =>
                    $"{query}&{parameter.Name}={value}")));

        // Settings.Read enforces the bounds that depend on an earlier parameter.
        return queries.Select(query => Settings.Read(scenario, query).Settings).Distinct();
    }

    private static int Times(int count, Parameter parameter) =>
        Math.Min(MaxCombinations + 1, count * Values(parameter).Length);

    private static IEnumerable<string> Some(IScenario scenario)
    {
        var random = new Xoshiro256(2026);
        yield return string.Empty;
        yield return Query(scenario, parameter => Values(parameter)[0]);
        yield return Query(scenario, parameter => Values(parameter)[^1]);
        for (var draw = 0; draw < Draws; draw++)
        {
            yield return Query(scenario, parameter => Drawn(parameter, random));
        }
    }

    private static string Query(IScenario scenario, Func<Parameter, string> value) => string.Join(
        '&', scenario.Parameters.Select(parameter => $"{parameter.Name}={value(parameter)}"));

    private static bool IsLong(Parameter parameter) => parameter switch
    {
        WholeNumber whole => whole.Max - whole.Min >= LongRange,
        DecimalNumber => true,
        _ => false,
    };

    /// <summary>Returns every value of a short range in ascending order, or the endpoints of a long one.</summary>
    private static string[] Values(Parameter parameter) => parameter switch
    {
        WholeNumber whole when IsLong(whole) => [Text(whole.Min), Text(whole.Max)],
        WholeNumber whole => [.. Enumerable.Range(whole.Min, whole.Max - whole.Min + 1).Select(value => Text(value))],
        DecimalNumber number => [Text(number.Min), Text(number.Max)],
        OneOf one => [.. one.Values],
        Switch => [Switch.Off, Switch.On],
    };

    private static string Drawn(Parameter parameter, Xoshiro256 random) => parameter switch
    {
        // Squaring biases the sample toward the low end, which matters more in large ranges.
        WholeNumber whole => Text(whole.Min + (int)((whole.Max - whole.Min + 1) * Math.Pow(random.NextDouble(), 2))),
        DecimalNumber number => Text(Math.Round(
            number.Min + ((number.Max - number.Min) * random.Below(101) / 100), 3)),
        _ => Values(parameter)[random.Below(Values(parameter).Length)],
    };

    private static string Text(decimal number) => number.ToString("0.###", CultureInfo.InvariantCulture);
}
