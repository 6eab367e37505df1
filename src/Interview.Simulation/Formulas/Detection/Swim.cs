namespace Interview.Simulation.Formulas.Detection;

/// <summary>Calculates failure detection time in SWIM, where each member pings one random peer per period.</summary>
/// <remarks>
/// A. Das, I. Gupta, A. Motivala, "SWIM", DSN 2002, section 3.1. Each of the n - 1 live members pings one of its n - 1
/// peers. No messages are lost, so any ping to the dead member detects the failure.
/// </remarks>
internal static class Swim
{
    /// <summary>The maximum number of members.</summary>
    public const int MaxMembers = 1_000_000;

    /// <summary>Returns the mean number of periods up to and including the first ping of a dead member.</summary>
    /// <param name="members">The group size (n), including the dead member; from 2 to 1,000,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is outside its range.</exception>
    public static Explained<double> MeanPeriods(int members)
    {
        Required.Within(members, 2, MaxMembers);
        var peers = members - 1;
        var pinged = 1 - Math.Pow(1 - (1.0 / peers), peers);
        return new(1 / pinged,
        [
            new("The chance that a member pings the dead one in a period.",
                $"1 - (1 - 1/{peers})^{peers} = {Figure.Format(pinged)}"),
            new(
                "The mean number of periods is the reciprocal.",
                $"1 / {Figure.Format(pinged)} = {Figure.Format(1 / pinged)}"),
        ]);
    }
}
