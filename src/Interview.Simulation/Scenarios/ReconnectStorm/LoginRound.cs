namespace Interview.Simulation.Scenarios.ReconnectStorm;

/// <summary>A round in the scenario <c>reconnect-storm</c>: each phone that's offline tries to log in once.</summary>
/// <param name="Start">The second in which the round starts.</param>
/// <param name="Seconds">The seconds over which the attempts are spread.</param>
/// <param name="Phones">How many phones try.</param>
/// <param name="Admitted">How many of them log in successfully.</param>
public sealed record LoginRound(int Start, int Seconds, int Phones, int Admitted)
{
    /// <summary>How many phones are still offline after the round.</summary>
    public int Left => Phones - Admitted;

    /// <summary>The second after the last attempt.</summary>
    public int End => Start + Seconds;
}
