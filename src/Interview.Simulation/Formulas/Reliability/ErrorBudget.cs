namespace Interview.Simulation.Formulas.Reliability;

/// <summary>The errors that an SLO allows over a time window, and how quickly incidents consume them.</summary>
/// <remarks>
/// B. Beyer et al., "Site Reliability Engineering", 2016, chapters 3 and 4; burn rates from "The Site Reliability
/// Workbook", 2018, chapter 5. Assumes constant traffic, so one minute at a 10% error rate uses 0.1 minutes.
/// </remarks>
internal sealed record ErrorBudget
{
    private const int MinutesPerDay = 1440;

    /// <summary>Creates the error budget for an SLO.</summary>
    /// <param name="objective">The target success rate; at least 0 and less than 1.</param>
    /// <param name="windowDays">The SLO window in days; from 1 to 3660.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public ErrorBudget(Fraction objective, int windowDays)
    {
        if (objective.Numerator.Sign < 0 || objective.Numerator >= objective.Denominator)
        {
            throw new ArgumentOutOfRangeException(nameof(objective), objective, "Must be at least 0 and less than 1.");
        }

        Objective = objective;
        WindowDays = Required.Within(windowDays, 1, 3660);
    }

    /// <summary>The SLO: the target fraction of successful requests.</summary>
    public Fraction Objective { get; }

    /// <summary>The length of the SLO window, in days.</summary>
    public int WindowDays { get; }

    private Fraction Allowed => ComposedAvailability.OneMinus(Objective);

    /// <summary>The minutes of full outage that the window allows.</summary>
    public Explained<Fraction> Minutes
    {
        get
        {
            var minutes = Multiply(Allowed, WindowDays * MinutesPerDay);
            return new(minutes,
            [
                new("The downtime that the SLO allows in the window.",
                    $"(1 - {Figure.Format(Objective)}) x {WindowDays} x {MinutesPerDay} min = "
                    + $"{Figure.Format(minutes)} min"),
            ]);
        }
    }

    /// <summary>Returns the minutes of error budget that an incident consumes.</summary>
    /// <param name="minutes">The incident's duration; at least 0.</param>
    /// <param name="errorShare">The error rate; from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<Fraction> Used(int minutes, Fraction errorShare)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(minutes);
        CheckShare(errorShare);
        var used = Multiply(errorShare, minutes);
        return new(used,
        [
            new("The incident's duration times its error rate.",
                $"{minutes} min x {Figure.Format(errorShare)} = {Figure.Format(used)} min"),
        ]);
    }

    /// <summary>Returns the burn rate: the error rate divided by the rate that the SLO allows.</summary>
    /// <param name="errorShare">The error rate; from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The share is outside its range.</exception>
    public Explained<Fraction> BurnRate(Fraction errorShare)
    {
        CheckShare(errorShare);
        var rate = Divide(errorShare, Allowed);
        return new(rate,
        [
            new("The actual error rate divided by the allowed error rate.",
                $"{Figure.Format(errorShare)} / (1 - {Figure.Format(Objective)}) = {Figure.Format(rate)}"),
        ]);
    }

    /// <summary>Returns the hours until a full budget is exhausted, or null if the error rate is 0.</summary>
    /// <param name="errorShare">The error rate; from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The share is outside its range.</exception>
    public Explained<Fraction?> HoursToEmpty(Fraction errorShare)
    {
        var rate = BurnRate(errorShare);
        if (rate.Value.Numerator.IsZero)
        {
            return new(null, [.. rate.Steps, new("Nothing is used.", "burn rate 0")]);
        }

        var hours = Divide(Fraction.Of(WindowDays * 24, 1), rate.Value);
        return new(hours,
        [
            .. rate.Steps,
            new(
                "At a burn rate of 1, the budget lasts exactly one window.",
                $"{WindowDays} x 24 h / {Figure.Format(rate.Value)} = "
                + $"{Figure.Format(hours)} h"),
        ]);
    }

    private static Fraction Multiply(Fraction share, int factor) =>
        Fraction.Of(share.Numerator * factor, share.Denominator);

    private static Fraction Divide(Fraction dividend, Fraction divisor) =>
        Fraction.Of(dividend.Numerator * divisor.Denominator, dividend.Denominator * divisor.Numerator);

    private static void CheckShare(Fraction errorShare)
    {
        if (errorShare.Numerator.Sign < 0 || errorShare.Numerator > errorShare.Denominator)
        {
            throw new ArgumentOutOfRangeException(nameof(errorShare), errorShare, "Must be from 0 to 1.");
        }
    }
}
