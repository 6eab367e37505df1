namespace Interview.Practice.Explain;

/// <summary>The result of a take of Explain.</summary>
/// <param name="Topic">The topic's slug.</param>
/// <param name="Situation">The ID of its situation.</param>
/// <param name="Day">The study day of its decision.</param>
/// <param name="Counts">Whether the situation was new to the learner. Otherwise, the take is a repeat.</param>
public sealed record PastTake(string Topic, string Situation, DateOnly Day, bool Counts)
{
    public Guid Id { get; init; }

    /// <summary>How many takes of the topic came before it.</summary>
    public int Number { get; init; }

    /// <summary>The time that <see cref="Day"/> is for.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>Whether its decision worked, or null if it has none.</summary>
    public bool? Held { get; init; }

    /// <summary>Whether a run decided that, instead of a question's key.</summary>
    public bool WasRun { get; init; }

    /// <summary>How many points the learner checked off, if the take asked for that. Only downloads show it.</summary>
    public int? Said { get; init; }

    public int Points { get; init; }

    /// <summary>Whether it went on to its harder situation without a score, as a take of data format 9 could.</summary>
    public bool ShowedHarder { get; init; }
}
