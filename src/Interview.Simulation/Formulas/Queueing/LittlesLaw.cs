namespace Interview.Simulation.Formulas.Queueing;

/// <summary>
/// Little's law: the mean number of items in a system is the arrival rate times the mean time in the system.
/// </summary>
/// <remarks>
/// J. D. C. Little, "A Proof for the Queuing Formula L = lambda W", Operations Research 9(3), 1961. It needs no
/// assumption about the order of service or the distributions, only that the system is stable.
/// </remarks>
public static class LittlesLaw
{
    /// <summary>Returns the mean number of items in the system, such as in-flight requests or busy threads.</summary>
    /// <param name="rate">The arrivals per unit of time; at least 0.</param>
    /// <param name="time">The mean time in the system, in the same unit; at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is negative or not finite.</exception>
    public static Explained<double> Inside(double rate, double time)
    {
        Required.NotNegative(rate);
        Required.NotNegative(time);
        return new(rate * time,
        [
            new(
                "The number in the system is the arrival rate times the time each one spends there.",
                $"L = lambda W = {Figure.Format(rate)} x {Figure.Format(time)} = {Figure.Format(rate * time)}"),
        ]);
    }

    /// <summary>Returns the mean time that an item spends in the system.</summary>
    /// <param name="inside">The mean number of items in the system; at least 0.</param>
    /// <param name="rate">The arrivals per unit of time (lambda); greater than 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> TimeInside(double inside, double rate)
    {
        Required.NotNegative(inside);
        Required.Positive(rate);
        return new(inside / rate,
        [
            new(
                "The time in the system is the number in the system divided by the arrival rate.",
                $"W = L / lambda = {Figure.Format(inside)} / {Figure.Format(rate)} = {Figure.Format(inside / rate)}"),
        ]);
    }
}
