using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Queueing;

/// <summary>The M/M/1 queue: random arrivals, random service times, one server, first come first served.</summary>
/// <remarks>
/// L. Kleinrock, "Queueing Systems, Volume 1", 1975, section 3.2; time in system is exponential with rate mu - lambda.
/// Times and rates use the same unit: per-second rates give times in seconds.
/// </remarks>
public sealed record SingleServerQueue
{
    private const int MaxCustomers = 1_000_000_000;

    /// <summary>Creates an M/M/1 queue model.</summary>
    /// <param name="arrivalRate">The arrivals per unit of time (lambda); greater than 0.</param>
    /// <param name="serviceRate">The completions per unit of time (mu); greater than the arrival rate.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A rate is outside its range: at or above capacity the queue has no steady state.
    /// </exception>
    public SingleServerQueue(double arrivalRate, double serviceRate)
    {
        ArrivalRate = Required.Positive(arrivalRate);
        ServiceRate = Required.Positive(serviceRate);
        if (arrivalRate >= serviceRate)
        {
            throw new ArgumentOutOfRangeException(
                nameof(arrivalRate), arrivalRate, $"Must be less than the service rate {Figure.Format(serviceRate)}.");
        }
    }

    /// <summary>The number of arrivals per unit of time (lambda).</summary>
    public double ArrivalRate { get; }

    /// <summary>The number of requests that one server can complete per unit of time (mu).</summary>
    public double ServiceRate { get; }

    /// <summary>The fraction of time that a server is busy, from 0 to 1.</summary>
    public Explained<double> Utilisation => new(ArrivalRate / ServiceRate,
    [
        new(
            "Utilization is the arrival rate divided by the service rate.",
            $"lambda / mu = {Figure.Format(ArrivalRate)} / {Figure.Format(ServiceRate)} = "
            + $"{Figure.Format(ArrivalRate / ServiceRate)}"),
    ]);

    /// <summary>The mean time from arrival to the end of service.</summary>
    public Explained<double> MeanTimeInSystem
    {
        get
        {
            var spare = ServiceRate - ArrivalRate;
            return new(1 / spare,
            [
                new(
                    "The mean time in the system is one over the spare capacity.",
                    $"1 / (mu - lambda) = 1 / ({Figure.Format(ServiceRate)} - {Figure.Format(ArrivalRate)}) = "
                    + $"{Figure.Format(1 / spare)}"),
            ]);
        }
    }

    /// <summary>The mean time in the queue before service begins.</summary>
    public Explained<double> MeanWait
    {
        get
        {
            var total = MeanTimeInSystem;
            var wait = total.Value - (1 / ServiceRate);
            return new(wait,
            [
                .. total.Steps,
                new(
                    "The wait is that time minus the service time.",
                    $"{Figure.Format(total.Value)} - 1 / {Figure.Format(ServiceRate)} = {Figure.Format(wait)}"),
            ]);
        }
    }

    /// <summary>Returns a quantile of the time in the system, such as the p99 latency.</summary>
    /// <param name="share">The quantile, such as 0.99; at least 0 and less than 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The share is outside its range.</exception>
    public Explained<double> TimeQuantile(double share)
    {
        Required.Within(share, 0, 1 - 1e-12);
        var mean = MeanTimeInSystem;
        var time = -Math.Log(1 - share) * mean.Value;
        return new(time,
        [
            .. mean.Steps,
            new(
                "The time in the system is exponentially distributed.",
                $"-ln(1 - {Figure.Format(share)}) x {Figure.Format(mean.Value)} = {Figure.Format(time)}"),
        ]);
    }

    /// <summary>Estimates the mean time in the system by simulation.</summary>
    /// <param name="batches">How many independent runs to average; at least 2.</param>
    /// <param name="customers">The customers measured per run, after an equally long warm-up; from 1 to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public MeanEstimate SampleTimeInSystem(int batches, int customers, Xoshiro256 random) =>
        Sample(batches, customers, time => time, random);

    /// <summary>Estimates by simulation the fraction of customers that finish within a given time.</summary>
    /// <param name="time">The time limit, such as a <see cref="TimeQuantile"/>; at least 0.</param>
    /// <param name="batches">How many independent runs to average; at least 2.</param>
    /// <param name="customers">The customers measured per run, after an equally long warm-up; from 1 to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public MeanEstimate SampleShareWithin(double time, int batches, int customers, Xoshiro256 random)
    {
        Required.NotNegative(time);
        return Sample(batches, customers, value => value <= time ? 1 : 0, random);
    }

    /// <summary>Estimates the mean of a function of each customer's time in the system.</summary>
    /// <remarks>
    /// D. V. Lindley, "The Theory of Queues with a Single Server", 1952: the recursion of waiting times.
    /// </remarks>
    private MeanEstimate Sample(int batches, int customers, Func<double, double> measure, Xoshiro256 random)
    {
        Required.Within(customers, 1, MaxCustomers);
        return MeanEstimate.Of(batches, () =>
        {
            var wait = 0.0;
            var sum = 0.0;
            for (var i = -customers; i < customers; i++)
            {
                var time = wait + random.Exponential(1 / ServiceRate);
                var isWarmUp = i < 0;
                if (!isWarmUp)
                {
                    sum += measure(time);
                }

                wait = Math.Max(0, time - random.Exponential(1 / ArrivalRate));
            }

            return sum / customers;
        });
    }
}
