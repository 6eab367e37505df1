namespace Interview.Data.Model;

/// <summary>The delivery of one event to a webhook endpoint.</summary>
internal sealed class DeliveryRow
{
    /// <summary>A time-ordered ID, which the receiver uses to detect retries.</summary>
    public required Guid Id { get; init; }

    public required Guid WebhookId { get; init; }

    /// <summary>The kind of event, such as <c>candidate.finished</c>.</summary>
    public required string Event { get; init; }

    /// <summary>The JSON payload, which contains only IDs.</summary>
    public required string Body { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>The time of the next attempt, or null after delivery or the final attempt.</summary>
    public required DateTimeOffset? DueAt { get; init; }

    public int Tries { get; init; }

    /// <summary>A short description of the last attempt's outcome, or null before the first attempt.</summary>
    public string? Outcome { get; init; }

    public DateTimeOffset? DeliveredAt { get; init; }
}
