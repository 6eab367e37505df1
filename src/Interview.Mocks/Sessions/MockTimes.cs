using System.Collections.Immutable;

namespace Interview.Mocks.Sessions;

/// <summary>How long the stages of a mock interview took, without pauses.</summary>
/// <param name="Stages">The total time in each visited stage, by index. A stage can be revisited.</param>
/// <param name="IsRunning">Whether the clock is running.</param>
public sealed record MockTimes(ImmutableSortedDictionary<int, TimeSpan> Stages, bool IsRunning)
{
    /// <summary>The total time across all stages.</summary>
    public TimeSpan Total => TimeSpan.FromTicks(Stages.Values.Sum(time => time.Ticks));

    /// <summary>Computes the stage durations from a session's events.</summary>
    /// <param name="now">The time until which a running clock counts.</param>
    public static MockTimes Compute(MockSession session, DateTimeOffset now)
    {
        var stages = ImmutableSortedDictionary.CreateBuilder<int, TimeSpan>();
        var stage = 0;
        DateTimeOffset? runningSince = null;
        foreach (var mockEvent in session.Events)
        {
            if (mockEvent is not (MockStarted or ClockResumed or ClockPaused or MockEnded or StageStarted))
            {
                continue;
            }

            AddElapsedTime(mockEvent.At);
            runningSince = mockEvent switch
            {
                ClockPaused or MockEnded => null,
                StageStarted when runningSince is null => null,
                _ => mockEvent.At,
            };
            if (mockEvent is StageStarted started)
            {
                stage = started.Stage;
            }
        }

        AddElapsedTime(now);
        return new MockTimes(stages.ToImmutable(), runningSince is not null);

        void AddElapsedTime(DateTimeOffset until)
        {
            if (runningSince is { } start)
            {
                stages[stage] = stages.GetValueOrDefault(stage) + (until - start);
            }
        }
    }
}
