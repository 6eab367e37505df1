namespace Interview.Simulation.Formulas.Replication;

/// <summary>Calculates the writes lost in a failover to a lagging replica.</summary>
internal static class FailoverLoss
{
    /// <summary>
    /// Returns the number of acknowledged writes that the new leader lacks: the write rate times its lag.
    /// </summary>
    /// <param name="writesPerSecond">The acknowledged writes per second; from 0 to 10^9.</param>
    /// <param name="lagSeconds">How far the new leader is behind, in seconds; from 0 to 10^6.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    /// <remarks>Assumes that the old leader accepted writes at a constant rate for longer than the lag.</remarks>
    public static Explained<decimal> Lost(decimal writesPerSecond, decimal lagSeconds)
    {
        Required.Within(writesPerSecond, 0, 1_000_000_000);
        Required.Within(lagSeconds, 0, 1_000_000);
        var lost = writesPerSecond * lagSeconds;
        return new(lost,
        [
            new(
                "The write rate times the new leader's replication lag.",
                $"{Figure.Format(writesPerSecond, 6)}/s * {Figure.Format(lagSeconds, 6)} s "
                + $"= {Figure.Format(lost, 6)}"),
        ]);
    }
}
