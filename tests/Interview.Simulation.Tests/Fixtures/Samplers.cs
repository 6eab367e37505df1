using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Queueing;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Simulations that check the closed formulas independently.</summary>
internal static class Samplers
{
    /// <summary>Estimates by simulation the mean number of heartbeats until a false alarm.</summary>
    public static MeanEstimate SampleHeartbeats(double loss, int missed, int trials, Xoshiro256 random) =>
        MeanEstimate.Of(trials, () =>
        {
            var heartbeats = 0L;
            var inARow = 0;
            while (inARow < missed)
            {
                heartbeats++;
                inARow = random.Happens(loss) ? inARow + 1 : 0;
            }

            return heartbeats;
        });

    /// <summary>Estimates by simulation the mean number of periods to detect a dead member.</summary>
    public static MeanEstimate SampleSwimPeriods(int members, int trials, Xoshiro256 random) =>
        MeanEstimate.Of(trials, () =>
        {
            for (var period = 1; ; period++)
            {
                var pinged = false;
                for (var member = 1; member < members; member++)
                {
                    // Every live member has n - 1 peers; number 0 stands for the dead one.
                    var target = random.Below(members - 1);
                    if (target == 0)
                    {
                        pinged = true;
                    }
                }

                if (pinged)
                {
                    return period;
                }
            }
        });

    /// <summary>Estimates the mean number of lost writes by simulating Poisson arrivals.</summary>
    public static MeanEstimate SampleLost(
        double writesPerSecond, double lagSeconds, int trials, Xoshiro256 random) =>
        MeanEstimate.Of(trials, () =>
        {
            var lost = 0;
            var secondsBeforeFailover = random.Exponential(1 / writesPerSecond);
            while (secondsBeforeFailover < lagSeconds)
            {
                lost++;
                secondsBeforeFailover += random.Exponential(1 / writesPerSecond);
            }

            return lost;
        });

    /// <summary>Estimates the mean number of attempts per request by simulation.</summary>
    public static MeanEstimate SampleAttempts(double failure, int attempts, int trials, Xoshiro256 random) =>
        MeanEstimate.Of(trials, () =>
        {
            var made = 1;
            while (made < attempts && random.Happens(failure))
            {
                made++;
            }

            return made;
        });

    /// <summary>Estimates the mean time in a queue by serving customers one by one, after as many to warm up.</summary>
    public static MeanEstimate SampleTimeInSystem(
        SingleServerQueue queue, int batches, int customers, Xoshiro256 random) => MeanEstimate.Of(batches, () =>
    {
        var wait = 0.0;
        var sum = 0.0;
        for (var i = -customers; i < customers; i++)
        {
            var time = wait + random.Exponential(1 / queue.ServiceRate);
            if (i >= 0)
            {
                sum += time;
            }

            wait = Math.Max(0, time - random.Exponential(1 / queue.ArrivalRate));
        }

        return sum / customers;
    });

    /// <summary>Estimates by simulation the largest share of a ring with one random point per node.</summary>
    public static MeanEstimate SampleLargestArc(int nodes, int trials, Xoshiro256 random) =>
        MeanEstimate.Of(trials, () => Arcs(nodes, random).Max());

    /// <summary>
    /// Estimates by simulation the squared coefficient of variation of a node's share: the mean of (N * share - 1)^2.
    /// </summary>
    public static MeanEstimate SampleSquaredSpread(int nodes, int points, int trials, Xoshiro256 random) =>
        MeanEstimate.Of(trials, () =>
        {
            // The arcs are exchangeable, so it doesn't matter which ones the node owns.
            var share = Arcs(nodes * points, random).Take(points).Sum();
            return Math.Pow((nodes * share) - 1, 2);
        });

    /// <summary>Samples the arcs between random points on a ring of length 1, with one point fixed at 0.</summary>
    /// <remarks>Otherwise the arc that covers 0 would be biased toward being longer.</remarks>
    private static double[] Arcs(int points, Xoshiro256 random)
    {
        var places = new double[points];
        for (var i = 1; i < points; i++)
        {
            places[i] = random.NextDouble();
        }

        Array.Sort(places);
        var arcs = new double[points];
        for (var i = 0; i < points; i++)
        {
            var end = i == points - 1 ? 1 : places[i + 1];
            arcs[i] = end - places[i];
        }

        return arcs;
    }
}
