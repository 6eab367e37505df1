using System.Collections.Immutable;
using Interview.Simulation.Formulas;

namespace Interview.Playback.Widgets;

/// <summary>Chooses the values that a slider stops at. That bounds the number of runs in a sweep.</summary>
internal static class SliderScale
{
    private const int MaxUnsampledRange = 64;
    private const int MaxLinearSteps = 40;
    private const int MinLogarithmicRatio = 200;

    private static readonly decimal[] PowersOfTen =
        [.. Enumerable.Range(-4, 14).Select(exponent => Math.Pow(10, exponent).ToRoundedDecimal())];

    /// <summary>Every value of a short range. A wide range gets round values, on a linear or log scale.</summary>
    public static ImmutableSortedSet<decimal> ListStops(decimal min, decimal max, bool isInteger)
    {
        if (min < 0 && max >= MinLogarithmicRatio)
        {
            return [.. ListStops(0, -min, isInteger).Select(stop => 0 - stop), .. ListStops(0, max, isInteger)];
        }

        var stops = ListCandidateStops(min, max, isInteger);
        return [min, max, .. stops.Where(stop => !isInteger || decimal.IsInteger(stop))];
    }

    private static IEnumerable<decimal> ListCandidateStops(decimal min, decimal max, bool isInteger)
    {
        if (isInteger && max - min <= MaxUnsampledRange)
        {
            return ListMultiples(1, min, max);
        }

        var smallestPositive = min > 0 ? min : 1;
        if (max / smallestPositive >= MinLogarithmicRatio)
        {
            return ListLogarithmic(smallestPositive, max);
        }

        var roundStep = ListRoundNumbers(1, 2, 5).First(step => (max - min) / step <= MaxLinearSteps);
        return ListMultiples(roundStep, min, max);
    }

    private static IEnumerable<decimal> ListMultiples(decimal step, decimal min, decimal max)
    {
        for (var value = Math.Ceiling(min / step) * step; value < max; value += step)
        {
            yield return value;
        }
    }

    private static IEnumerable<decimal> ListLogarithmic(decimal min, decimal max)
    {
        var isVeryWide = max / min > 10_000;
        var values = isVeryWide ? ListRoundNumbers(1, 2, 3, 5) : ListRoundNumbers(1, 1.5m, 2, 3, 4, 5, 6, 8);
        return values.Where(value => value >= min && value < max);
    }

    private static IEnumerable<decimal> ListRoundNumbers(params decimal[] factors) =>
        PowersOfTen.SelectMany(power => factors.Select(factor => factor * power));
}
