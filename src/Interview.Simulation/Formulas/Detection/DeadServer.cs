using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Detection;

/// <summary>Calculates the fraction of traffic that a load balancer sends to an undetected dead server.</summary>
/// <remarks>
/// M. Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", 2001. A dead server fails immediately, so
/// it always looks idle and wins every comparison. With two choices, it attracts twice its share.
/// </remarks>
internal static class DeadServer
{
    private const int DeadIndex = 0;

    /// <summary>Returns the fraction of requests that go to the dead server.</summary>
    /// <param name="servers">The number of servers (n), including the dead one; from 2 to 1,000,000.</param>
    /// <param name="choice">How a server is chosen.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is outside its range.</exception>
    public static Explained<Fraction> Share(int servers, ServerChoice choice)
    {
        Required.Within(servers, 2, 1_000_000);
        if (choice == ServerChoice.TwoChoices)
        {
            return new(Fraction.Of(2, servers),
            [
                new("It never looks busy, so it wins whenever it's one of the two choices.",
                    $"2 / n = 2 / {servers} = {Fraction.Of(2, servers)}"),
            ]);
        }

        return new(Fraction.Of(1, servers),
        [
            new("Every server gets the same share.", $"1 / n = 1 / {servers} = {Fraction.Of(1, servers)}"),
        ]);
    }

    /// <summary>Estimates by simulation the fraction of requests that go to the dead server.</summary>
    /// <param name="servers">The number of servers (n), including the dead one; from 2 to 1,000,000.</param>
    /// <param name="choice">How a server is chosen.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    public static Estimate Sample(int servers, ServerChoice choice, int trials, Xoshiro256 random)
    {
        Required.Within(servers, 2, 1_000_000);
        var turn = 0;
        return Draw.Share(trials, () => choice switch
        {
            ServerChoice.RoundRobin => turn++ % servers == DeadIndex,
            ServerChoice.Random => random.Below(servers) == DeadIndex,
            _ => IsDeadAmongTwoChoices(servers, random),
        });
    }

    private static bool IsDeadAmongTwoChoices(int servers, Xoshiro256 random)
    {
        var first = random.Below(servers);
        var second = random.Below(servers - 1);
        if (second >= first)
        {
            second++;
        }

        return first == DeadIndex || second == DeadIndex;
    }
}
