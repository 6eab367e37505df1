using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>
/// The settings to try a scenario with: all of them where they are few; else the default ones, those at either end of
/// every range, and some drawn from all ranges.
/// </summary>
internal static class TriedSettings
{
    private const int Most = 40;
    private const int Draws = 12;
    private const int LongRange = 7;

    public static IEnumerable<Settings> Of(IScenario scenario)
    {
        var queries = scenario.Parameters.Any(IsLong) || scenario.Parameters.Aggregate(1, Times) > Most
            ? Some(scenario)
            : scenario.Parameters.Aggregate(
                (IEnumerable<string>)[string.Empty],
                (begun, parameter) => begun.SelectMany(query => Values(parameter).Select(value =>
                    $"{query}&{parameter.Name}={value}")));

        // A bound by an earlier number is kept by the reading of the settings.
        return queries.Select(query => Settings.Read(scenario, query).Settings).Distinct();
    }

    private static int Times(int count, Parameter parameter) => Math.Min(Most + 1, count * Values(parameter).Length);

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

    /// <summary>Every value of a short range, smallest first; of a long one only the ends.</summary>
    private static string[] Values(Parameter parameter) => parameter switch
    {
        WholeNumber whole when IsLong(whole) => [Text(whole.Min), Text(whole.Max)],
        WholeNumber whole => [.. Enumerable.Range(whole.Min, whole.Max - whole.Min + 1).Select(value => Text(value))],
        DecimalNumber number => [Text(number.Min), Text(number.Max)],
        OneOf one => [.. one.Values],
        _ => [Switch.Off, Switch.On],
    };

    private static string Drawn(Parameter parameter, Xoshiro256 random) => parameter switch
    {
        // The larger a range, the more its lower end matters: a square draws it more often.
        WholeNumber whole => Text(whole.Min + (int)((whole.Max - whole.Min + 1) * Math.Pow(random.NextDouble(), 2))),
        DecimalNumber number => Text(Math.Round(
            number.Min + ((number.Max - number.Min) * random.Below(101) / 100), 3)),
        _ => Values(parameter)[random.Below(Values(parameter).Length)],
    };

    private static string Text(decimal number) => number.ToString("0.###", CultureInfo.InvariantCulture);
}
