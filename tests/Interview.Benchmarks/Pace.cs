using System.Diagnostics;

namespace Interview.Benchmarks;

/// <summary>Runs many users' actions concurrently, and times each action.</summary>
internal static class Pace
{
    /// <summary>Runs each user's actions at a fixed interval, with users staggered evenly across it.</summary>
    /// <param name="seconds">The interval between a user's actions.</param>
    /// <param name="people">Each user's action, which takes the turn number.</param>
    /// <param name="turns">The number of actions per user.</param>
    public static Task<Timed> Every(
        int seconds, IReadOnlyList<Func<int, Task>> people, int turns, CancellationToken cancel) =>
        All(people.Select(async (act, index) =>
        {
            var pause = TimeSpan.FromSeconds(seconds);
            await Task.Delay(pause * index / people.Count, cancel);
            using var tick = new PeriodicTimer(pause);
            return await Act(act, turns, () => tick.WaitForNextTickAsync(cancel).AsTask());
        }));

    /// <summary>Runs each user's actions without pausing.</summary>
    /// <param name="people">Each user's action, which takes the turn number.</param>
    /// <param name="turns">The number of actions per user.</param>
    public static Task<Timed> Rush(IReadOnlyList<Func<int, Task>> people, int turns) =>
        All(people.Select(act => Act(act, turns, () => Task.CompletedTask)));

    private static async Task<Timed> All(IEnumerable<Task<Timed>> people)
    {
        var each = await Task.WhenAll(people);
        return new Timed([.. each.SelectMany(item => item.Ms)], each.Sum(item => item.Errors));
    }

    /// <summary>Runs one user's actions. Stops at the first error, because the page is then unusable.</summary>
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

/// <summary>The timings of a set of actions.</summary>
/// <param name="Ms">The duration of each completed action, in milliseconds.</param>
/// <param name="Errors">The number of failed actions.</param>
internal sealed record Timed(IReadOnlyList<double> Ms, int Errors);
