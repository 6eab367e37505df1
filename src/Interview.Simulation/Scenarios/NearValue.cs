using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Simulation.Scenarios;

/// <summary>An alternative value for a parameter, and its distance from the current value.</summary>
/// <param name="Text">The value in query string form.</param>
/// <param name="Distance">The distance as a fraction of the parameter's range, or 1 for a non-numeric value.</param>
internal sealed record NearValue(string Text, decimal Distance)
{
    /// <summary>The maximum number of steps in a range. Larger ranges are sampled.</summary>
    private const int MaxSteps = 60;

    /// <summary>The number of values on each side of the current value that are always tried.</summary>
    private const int NeighborsPerSide = 5;

    /// <summary>Returns the values to try, nearest first. Ties go to the smaller number.</summary>
    /// <param name="present">The current value, in query string form.</param>
    public static ImmutableArray<NearValue> Of(Parameter parameter, string present) => parameter switch
    {
        WholeNumber whole => Numbers(whole.Min, whole.Max, present, isWhole: true),
        DecimalNumber number => Numbers(number.Min, number.Max, present, isWhole: false),
        OneOf choice => Words(choice.Values, present),
        Switch => Words([Switch.Off, Switch.On], present),
    };

    private static ImmutableArray<NearValue> Words(ImmutableArray<string> values, string present) =>
    [
        .. values.Where(value => !string.Equals(value, present, StringComparison.Ordinal))
            .Select(value => new NearValue(value, 1)),
    ];

    private static ImmutableArray<NearValue> Numbers(decimal min, decimal max, string present, bool isWhole)
    {
        var current = decimal.Parse(present, NumberStyles.Number, CultureInfo.InvariantCulture);
        var coarseStep = Math.Max(isWhole ? 1 : 0, RoundStep(max - min));
        var fineStep = isWhole ? 1 : coarseStep / 10;
        var firstRoundNumber = Math.Ceiling(min / coarseStep) * coarseStep;
        var roundNumbers = Enumerable.Range(0, (int)((max - firstRoundNumber) / coarseStep) + 1)
            .Select(step => firstRoundNumber + (step * coarseStep));
        var neighbors = Enumerable.Range(-NeighborsPerSide, (2 * NeighborsPerSide) + 1)
            .Select(step => current + (step * fineStep));
        var candidates = roundNumbers.Concat(neighbors).Append(min).Append(max)
            .Where(number => number >= min && number <= max && number != current)
            .Distinct()
            .Order();
        return
        [
            .. candidates
                .Select(number => new NearValue(Format(number), Math.Abs(number - current) / (max - min)))
                .OrderBy(value => value.Distance),
        ];
    }

    /// <summary>
    /// Returns the smallest step (1, 2, or 5 times a power of ten) that covers a range in at most
    /// <see cref="MaxSteps"/> steps.
    /// </summary>
    private static decimal RoundStep(decimal range)
    {
        var step = 0.000_001m;
        for (var i = 0; range / step > MaxSteps; i++)
        {
            // The factors 2, 2.5, and 2 lead from 1 to 2, 5, and 10.
            step *= i % 3 == 1 ? 2.5m : 2;
        }

        return step;
    }

    private static string Format(decimal number) =>
        number.ToString("0.############", CultureInfo.InvariantCulture);
}
