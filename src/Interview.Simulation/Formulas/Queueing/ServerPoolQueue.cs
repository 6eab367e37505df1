using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Queueing;

/// <summary>The M/M/c queue: random arrivals and service times, several servers, one line.</summary>
/// <remarks>
/// A. K. Erlang, 1917; L. Kleinrock, "Queueing Systems, Volume 1", 1975, section 3.5. Times and rates use the same unit
/// of time.
/// </remarks>
public sealed record ServerPoolQueue
{
    /// <summary>The maximum supported number of servers.</summary>
    public const int MostServers = 10_000;

    private const int MaxCustomers = 1_000_000_000;

    /// <summary>Creates an M/M/c queue model.</summary>
    /// <param name="arrivalRate">The arrivals per unit of time (lambda); greater than 0.</param>
    /// <param name="serviceRate">Each server's completions per unit of time (mu); greater than 0.</param>
    /// <param name="servers">The number of servers (c); from 1 to 10,000. c x mu must exceed lambda.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public ServerPoolQueue(double arrivalRate, double serviceRate, int servers)
    {
        ArrivalRate = Required.Positive(arrivalRate);
        ServiceRate = Required.Positive(serviceRate);
        Servers = Required.Within(servers, 1, MostServers);
        if (arrivalRate >= servers * serviceRate)
        {
            throw new ArgumentOutOfRangeException(
                nameof(arrivalRate),
                arrivalRate,
                $"Must be less than the servers' total capacity, {Figure.Format(servers * serviceRate)}.");
        }
    }

    /// <summary>The number of arrivals per unit of time (lambda).</summary>
    public double ArrivalRate { get; }

    /// <summary>The number of requests that one server can complete per unit of time (mu).</summary>
    public double ServiceRate { get; }

    /// <summary>The number of servers (c).</summary>
    public int Servers { get; }

    /// <summary>The fraction of time that a server is busy, from 0 to 1.</summary>
    public double Utilisation => ArrivalRate / (Servers * ServiceRate);

    /// <summary>The probability that an arrival finds every server busy and must wait (Erlang C).</summary>
    public Explained<double> WaitProbability
    {
        get
        {
            var load = ArrivalRate / ServiceRate;
            var blocked = Blocking(load, Servers);
            var waits = blocked / (1 - (Utilisation * (1 - blocked)));
            return new(waits,
            [
                new(
                    "The offered load: how many servers it would keep busy.",
                    $"a = lambda / mu = {Figure.Format(ArrivalRate)} / {Figure.Format(ServiceRate)} = "
                    + $"{Figure.Format(load)}"),
                new(
                    "Erlang B, computed recursively: the chance that all servers are busy if there's no queue.",
                    $"B({Servers}, {Figure.Format(load)}) = {Figure.Format(blocked)}"),
                new(
                    "Erlang C: requests that find every server busy join the queue, which delays later ones.",
                    $"B / (1 - rho (1 - B)) = {Figure.Format(blocked)} / (1 - {Figure.Format(Utilisation)} (1 - "
                    + $"{Figure.Format(blocked)}))"
                    + $" = {Figure.Format(waits)}"),
            ]);
        }
    }

    /// <summary>The mean time in the queue before service begins, over all customers.</summary>
    public Explained<double> MeanWait
    {
        get
        {
            var waits = WaitProbability;
            var spare = (Servers * ServiceRate) - ArrivalRate;
            return new(waits.Value / spare,
            [
                .. waits.Steps,
                new(
                    "The mean wait for a queued request is 1 divided by the spare capacity.",
                    $"C / (c mu - lambda) = {Figure.Format(waits.Value)} / {Figure.Format(spare)} = "
                    + $"{Figure.Format(waits.Value / spare)}"),
            ]);
        }
    }

    /// <summary>The mean time from arrival to the end of service.</summary>
    public Explained<double> MeanTimeInSystem
    {
        get
        {
            var wait = MeanWait;
            var total = wait.Value + (1 / ServiceRate);
            return new(total,
            [
                .. wait.Steps,
                new("Add the service time.", $"{Figure.Format(wait.Value)} + 1 / {Figure.Format(ServiceRate)} = "
                    + $"{Figure.Format(total)}"),
            ]);
        }
    }

    /// <summary>Estimates the mean time in the queue by simulation.</summary>
    /// <param name="batches">How many independent runs to average; at least 2.</param>
    /// <param name="customers">The customers measured per run, after an equally long warm-up; from 1 to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public MeanEstimate SampleWait(int batches, int customers, Xoshiro256 random)
    {
        Required.Within(customers, 1, MaxCustomers);
        return MeanEstimate.Of(batches, () => SimulateMeanWait(customers, random));
    }

    /// <summary>Computes Erlang B by recurrence, which avoids overflow and loss of precision.</summary>
    private static double Blocking(double load, int servers)
    {
        var blocked = 1.0;
        for (var i = 1; i <= servers; i++)
        {
            blocked = load * blocked / (i + (load * blocked));
        }

        return blocked;
    }

    private double SimulateMeanWait(int customers, Xoshiro256 random)
    {
        var free = new PriorityQueue<int, double>(Enumerable.Range(0, Servers).Select(server => (server, 0.0)));
        var now = 0.0;
        var sum = 0.0;
        for (var i = -customers; i < customers; i++)
        {
            now += random.Exponential(1 / ArrivalRate);
            free.TryDequeue(out var server, out var freeFrom);
            var begins = Math.Max(now, freeFrom);
            var isWarmUp = i < 0;
            if (!isWarmUp)
            {
                sum += begins - now;
            }

            free.Enqueue(server, begins + random.Exponential(1 / ServiceRate));
        }

        return sum / customers;
    }
}
