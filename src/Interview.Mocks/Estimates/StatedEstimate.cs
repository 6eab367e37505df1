using Interview.Questions.Scripts;

namespace Interview.Mocks.Estimates;

/// <summary>A number that the candidate gave, with the words that say what it means.</summary>
/// <param name="Unit">Its unit, whether that came before or after it.</param>
/// <param name="Suffix">The words right after it.</param>
/// <param name="Label">The words that introduce it, such as the name of a line on the sizing sheet.</param>
/// <param name="Clause">The clause that it's in.</param>
internal sealed record StatedEstimate(
    StatedNumber Number, EstimateUnit Unit, Utterance Suffix, Utterance Label, Utterance Clause)
{
    /// <summary>Whether it's an input to a calculation.</summary>
    public bool IsOperand { get; init; }

    /// <summary>Whether no noun follows it, as in "about 40k at peak".</summary>
    public bool IsBare { get; init; }

    /// <summary>Whether its sentence has a rate per second, or divides by the seconds in a day.</summary>
    public bool IsNearRate { get; init; }

    /// <summary>
    /// Determines whether the nearest words that name one of the script's quantities name the expected one.
    /// </summary>
    /// <returns>Null if no nearby words name a quantity.</returns>
    public bool? IsAbout(ExpectedNumber expected, MockScript script)
    {
        var sameUnitNumbers = script.Numbers.Where(number => number.Unit == expected.Unit).ToList();
        var closest = Array.Find([Suffix, Label, Clause], NamesAnyNumber);
        return closest is null ? null : Names(closest, expected);

        bool NamesAnyNumber(Utterance text) => sameUnitNumbers.Exists(number => Names(text, number));
    }

    /// <summary>Its value in the expected number's unit, or null if it measures something else.</summary>
    public double? ConvertTo(ExpectedNumber expected)
    {
        var target = EstimateUnit.Parse(expected.Unit);
        if (Unit.Dimension != target.Dimension)
        {
            return null;
        }

        if (Unit.Dimension == Dimension.Count)
        {
            return IsCountOf(expected, target.Period) ? Number.Value : null;
        }

        // The sizing sheet shows every rate per second, even the data for a day.
        var value = Number.Value * Unit.Factor / target.Factor;
        var isDaily = expected.Near.Written.Any(phrase => EstimateUnit.FindPeriod(phrase) == EstimateUnit.Day);
        if (!isDaily)
        {
            return value;
        }

        return Unit.Period switch
        {
            EstimateUnit.Second => value * EstimateUnit.SecondsPerDay,
            null or EstimateUnit.Day => value,
            _ => null,
        };
    }

    private bool IsCountOf(ExpectedNumber expected, string? period)
    {
        if (Unit.Period is not null)
        {
            return Unit.Period == period;
        }

        var canOmitUnit = !IsOperand && (IsBare || Names(Suffix, expected));
        if (period is null)
        {
            if (new Phrases(expected.Unit).AreIn(Suffix))
            {
                return true;
            }

            return canOmitUnit && (IsNearRate || Names(Clause, expected));
        }

        var impliesPerSecond = IsNearRate && period == EstimateUnit.Second;
        return canOmitUnit && impliesPerSecond;
    }

    private static bool Names(Utterance words, ExpectedNumber expected)
    {
        if (expected.Near.AreIn(words))
        {
            return true;
        }

        var name = expected.Near.Written.IsEmpty ? expected.Of.Split(' ')[0] : expected.Of;
        return new Phrases(name).AreIn(words);
    }
}
