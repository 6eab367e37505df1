using System.Diagnostics;

namespace Interview.Benchmarks;

/// <summary>Has many people do things at the same time, and takes the time of each thing.</summary>
internal static class Pace
{
    /// <summary>Each does one thing in a while; all of them are spread evenly over it.</summary>
    /// <param name="seconds">From one thing to the next.</param>
    /// <param name="people">What each does, by the number of the turn.</param>
    /// <param name="turns">How many things.</param>
    public static Task<Timed> Every(
        int seconds, IReadOnlyList<Func<int, Task>> people, int turns, CancellationToken cancel) =>
        All(people.Select(async (act, place) =>
        {
            var pause = TimeSpan.FromSeconds(seconds);
            await Task.Delay(pause * place / people.Count, cancel);
            using var tick = new PeriodicTimer(pause);
            return await Act(act, turns, () => tick.WaitForNextTickAsync(cancel).AsTask());
        }));

    /// <summary>Each does one thing right after the other.</summary>
    /// <param name="people">What each does, by the number of the turn.</param>
    /// <param name="turns">How many things.</param>
    public static Task<Timed> Rush(IReadOnlyList<Func<int, Task>> people, int turns) =>
        All(people.Select(act => Act(act, turns, () => Task.CompletedTask)));

    private static async Task<Timed> All(IEnumerable<Task<Timed>> people)
    {
        var each = await Task.WhenAll(people);
        return new Timed([.. each.SelectMany(item => item.Ms)], each.Sum(item => item.Errors));
    }

    /// <summary>Who meets an error stops, as their page is lost.</summary>
    private static async Task<Timed> Act(Func<int, Task> act, int turns, Func<Task> pause)
    {
        var times = new List<double>();
        for (var turn = 0; turn < turns; turn++)
        {
            var began = Stopwatch.GetTimestamp();
            try
            {
                await act(turn);
            }
            catch (Exception reason) when (reason is NotMeasuredException or HttpRequestException)
            {
                return new Timed(times, Errors: 1);
            }

            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            await pause();
        }

        return new Timed(times, Errors: 0);
    }
}

/// <summary>How long things took.</summary>
/// <param name="Ms">The milliseconds of each one that was done.</param>
/// <param name="Errors">How many failed.</param>
internal sealed record Timed(IReadOnlyList<double> Ms, int Errors);
