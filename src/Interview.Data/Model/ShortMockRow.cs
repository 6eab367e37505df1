using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>A short mock, finished or not.</summary>
[Table("short_interviews")]
internal sealed record ShortMockRow
{
    public required Guid Id { get; init; }

    public required Guid UserId { get; init; }

    /// <summary>The topic's slug.</summary>
    public required string Topic { get; init; }

    /// <summary>How many of the user's interviews on the topic come before it.</summary>
    public required int Number { get; init; }

    /// <summary>The answers, as a JSON array.</summary>
    public required string Answers { get; init; }

    /// <summary>The drill as JSON, or null until its result has been shown.</summary>
    [Column("curveball")]
    public required string? Drill { get; init; }

    public required DateOnly? FinishedOn { get; init; }

    /// <summary>What was asked and answered, as the JSON of a frozen report.</summary>
    public string? Report { get; init; }

    /// <summary>Unused. It counted the writes.</summary>
    public required int Version { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}
