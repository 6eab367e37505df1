using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>Computes message arrival times for each link.</summary>
internal sealed class TimedLinks
{
    private readonly int _processes;
    private readonly Latency[]? _latencies;
    private readonly Latency _defaultLatency;
    private readonly long[]? _lastArrivals;

    public TimedLinks(TimedOptions options)
    {
        _processes = options.Processes;
        _defaultLatency = options.Latency;
        _lastArrivals = options.Network == Network.Ordered ? new long[_processes * _processes] : null;
        if (!options.Links.IsEmpty)
        {
            _latencies = new Latency[_processes * _processes];
            Array.Fill(_latencies, _defaultLatency);
            foreach (var link in options.Links)
            {
                _latencies[(link.From * _processes) + link.To] = link.Latency;
            }
        }
    }

    private TimedLinks(TimedLinks other)
    {
        _processes = other._processes;
        _latencies = other._latencies;
        _defaultLatency = other._defaultLatency;
        _lastArrivals = other._lastArrivals is { } times ? [.. times] : null;
    }

    public TimedLinks Copy() => new(this);

    /// <summary>Samples a message's arrival time, preserving FIFO order on an ordered network.</summary>
    public long Arrival(int from, int to, long now, Xoshiro256 random)
    {
        var link = (from * _processes) + to;
        var latency = _latencies?[link] ?? _defaultLatency;
        var arrival = now + latency.Draw(random);
        if (_lastArrivals is not null)
        {
            arrival = Math.Max(arrival, _lastArrivals[link]);
            _lastArrivals[link] = arrival;
        }

        return arrival;
    }
}
