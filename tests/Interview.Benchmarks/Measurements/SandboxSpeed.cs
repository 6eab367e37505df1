using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures the last segment of a ten-minute run, for which the server replays all earlier segments.</summary>
internal static class SandboxSpeed
{
    private const int Warmups = 40;
    private const int Rounds = 40;

    /// <summary>With a follower down, Raft's leader sends it an ever longer log: the slowest run we know.</summary>
    private static readonly string[] Runs =
        ["raft", "raft&acts=3000c0", "paxos", "quorum", "backup", "commit", "lease", "swim"];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel);
        using var visitor = new Visitor(app.Address);
        foreach (var run in Runs)
        {
            var address = new Uri(
                $"/sandbox/stretch?servers=5&from=592000&until=600000&system={run}", UriKind.Relative);
            var times = new List<double>();
            for (var round = 0; round < Warmups + Rounds; round++)
            {
                var start = Stopwatch.GetTimestamp();
                await visitor.Client.GetByteArrayAsync(address, cancel);
                times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            }

            var median = times.Skip(Warmups).Quantile(0.5);
            yield return new Figure(
                $"ten minutes of five servers, {run}", $"{median:0.0} ms");
        }
    }
}
