namespace Interview.Data.Model;

/// <summary>A take of Explain, finished or not.</summary>
/// <remarks>The result's columns follow from the events, so that lists don't have to read those.</remarks>
internal sealed record TakeRow
{
    public required Guid Id { get; init; }

    public required Guid UserId { get; init; }

    /// <summary>The topic's slug.</summary>
    public required string Topic { get; init; }

    /// <summary>The ID of its situation.</summary>
    public required string Situation { get; init; }

    /// <summary>How many of the user's takes of the topic there were when it started.</summary>
    public required int Number { get; init; }

    public required bool Counts { get; init; }

    /// <summary>What it asks, as JSON.</summary>
    public required string Script { get; init; }

    /// <summary>What has happened, as a JSON array. It only grows.</summary>
    public required string Events { get; init; }

    /// <summary>The study day of its decision.</summary>
    public required DateOnly Day { get; init; }

    /// <summary>The time that <see cref="Day"/> is for.</summary>
    public required DateTimeOffset At { get; init; }

    public required bool WasRun { get; init; }

    public required bool? Held { get; init; }

    /// <summary>How many points the learner checked off. Only takes of data format 9 asked for that.</summary>
    public required int? Said { get; init; }

    /// <summary>How many points there were to check off, or 0 if there were none.</summary>
    public required int Points { get; init; }
}
