using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Learners;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures latency when many candidates start an assessment within a minute.</summary>
internal static class AssessmentLoad
{
    private const int Candidates = 500;

    /// <summary>The number of candidates who start early, as a warm-up.</summary>
    private const int First = 20;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly Act Pick = new("onchange", Details: """{"value":"1"}""");

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var database = apps.NewDatabase();
        var invitations = await HiringTeam.Invite(database, First + Candidates, cancel);
        await using var app = await apps.Interview(cancel, database: database);
        var attempts = new ConcurrentBag<Circuit>();
        try
        {
            foreach (var invitation in invitations[..First])
            {
                await Start(new Uri(app.Address, invitation), attempts, cancel);
            }

            var each = await Task.WhenAll(invitations[First..].Select(async (invitation, index) =>
            {
                await Task.Delay(Minute * index / Candidates, cancel);
                return await Start(new Uri(app.Address, invitation), attempts, cancel);
            }));
            var waits = each.SelectMany(ofOne => ofOne).ToArray();
            var worst = waits.Quantile(1);
            yield return new Figure(
                $"{Candidates} candidates start within a minute: the wait for each page and the first answer",
                $"p50 {waits.Quantile(0.5):0.0} ms, p99 {waits.Quantile(0.99):0.0} ms, worst {worst:0.0} ms");
        }
        finally
        {
            foreach (var attempt in attempts)
            {
                await attempt.DisposeAsync();
            }
        }
    }

    /// <summary>Reads the invitation, starts the clock, and answers the first question.</summary>
    /// <returns>The milliseconds of each wait.</returns>
    private static async Task<List<double>> Start(
        Uri invitation, ConcurrentBag<Circuit> attempts, CancellationToken cancel)
    {
        var waits = new List<double>();
        using var candidate = new Visitor(invitation);
        var terms = await Wait(candidate.Load(invitation.AbsolutePath, cancel), waits);
        var page = await Wait(
            candidate.Submit(terms, invitation.AbsolutePath, new() { ["_handler"] = "start" }, cancel), waits);
        var attempt = await Wait(Circuit.Open(page, candidate, Pick.Event, cancel), waits);
        attempts.Add(attempt);
        await Wait(attempt.Send(Pick, cancel), waits);
        return waits;
    }

    /// <summary>Awaits a step that has just started, and records its duration.</summary>
    private static async Task<T> Wait<T>(Task<T> step, List<double> waits)
    {
        var began = Stopwatch.GetTimestamp();
        var result = await step;
        waits.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        return result;
    }
}
