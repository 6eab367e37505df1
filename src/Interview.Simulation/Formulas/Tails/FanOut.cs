using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Tails;

/// <summary>
/// Models the tail latency of a request that fans out to many calls, each independently slow with the same probability.
/// </summary>
/// <remarks>J. Dean, L. A. Barroso, "The Tail at Scale", CACM 56(2), 2013.</remarks>
internal sealed record FanOut
{
    /// <summary>The maximum supported number of calls.</summary>
    public const int MaxCalls = 1_000_000;

    /// <summary>Creates a fan-out model.</summary>
    /// <param name="slow">The chance that a call is slow; from 0 to 1.</param>
    /// <param name="calls">How many calls it makes; from 1 to 1,000,000.</param>
    /// <param name="spare">
    /// The responses that the request can do without; at least 0 and less than <paramref name="calls"/>.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public FanOut(double slow, int calls, int spare = 0)
    {
        Slow = Required.Within(slow, 0, 1);
        Calls = Required.Within(calls, 1, MaxCalls);
        Spare = Required.Within(spare, 0, calls - 1);
    }

    /// <summary>The chance that a call is slow.</summary>
    public double Slow { get; }

    /// <summary>The number of calls per request.</summary>
    public int Calls { get; }

    /// <summary>The number of responses that the request doesn't need to wait for.</summary>
    public int Spare { get; }

    /// <summary>The probability that the request is slow, because more than <see cref="Spare"/> calls are.</summary>
    public Explained<double> SlowRequest
    {
        get
        {
            var chance = Math.Clamp(1 - AtMostSpareSlow(), 0, 1);
            return new(chance, [ExplainSlowRequest(chance)]);
        }
    }

    /// <summary>Returns the probability that a hedged call is slow, which requires both copies to be slow.</summary>
    /// <param name="slow">The chance that one copy is slow, independently of the other; from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The chance is outside its range.</exception>
    public static Explained<double> Hedged(double slow)
    {
        Required.Within(slow, 0, 1);
        return new(slow * slow,
        [
            new("Both copies must be slow.", $"p^2 = {Figure.Format(slow)}^2 = {Figure.Format(slow * slow)}"),
        ]);
    }

    /// <summary>Estimates the fraction of slow requests by simulation.</summary>
    /// <param name="trials">The number of trials; at least 1.</param>
    public Estimate Sample(int trials, Xoshiro256 random) => Draw.Share(trials, () =>
    {
        var slow = 0;
        for (var call = 0; call < Calls && slow <= Spare; call++)
        {
            if (random.Happens(Slow))
            {
                slow++;
            }
        }

        return slow > Spare;
    });

    private FormulaStep ExplainSlowRequest(double chance)
    {
        if (Spare == 0)
        {
            return new(
                "The request is fast only if every call is.",
                $"1 - (1 - p)^n = 1 - (1 - {Figure.Format(Slow)})^{Calls} = {Figure.Format(chance)}");
        }

        return new(
            $"The request is fast if at most {Spare} of its calls {(Spare == 1 ? "is" : "are")} slow.",
            $"1 - sum for i = 0 to {Spare} of C({Calls}, i) p^i (1 - p)^({Calls} - i) = {Figure.Format(chance)} "
            + $"with p = {Figure.Format(Slow)}");
    }

    /// <summary>Computes the binomial lower tail in log space to avoid underflow.</summary>
    private double AtMostSpareSlow()
    {
        if (Slow is 0 or 1)
        {
            return 1 - Slow;
        }

        var sum = 0.0;
        var logWays = 0.0;
        for (var slow = 0; slow <= Spare; slow++)
        {
            if (slow != 0)
            {
                logWays += Math.Log((double)(Calls - slow + 1) / slow);
            }

            sum += Math.Exp(logWays + (slow * Math.Log(Slow)) + ((Calls - slow) * Math.Log(1 - Slow)));
        }

        return sum;
    }
}
