namespace Interview.Simulation.Formulas.Queueing;

/// <summary>The M/M/1 queue: random arrivals, random service times, one server, first come first served.</summary>
/// <remarks>
/// L. Kleinrock, "Queueing Systems, Volume 1", 1975, section 3.2; time in system is exponential with rate mu - lambda.
/// Times and rates use the same unit: per-second rates give times in seconds.
/// </remarks>
internal sealed record SingleServerQueue
{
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
}
