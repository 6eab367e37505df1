namespace Interview.Data.Hiring.Webhooks;

/// <summary>A past or pending delivery of an event to a webhook endpoint.</summary>
/// <param name="Address">The endpoint's URL, or the name of an applicant tracking system.</param>
/// <param name="Event">The kind of event, such as <c>candidate.finished</c>.</param>
/// <param name="CreatedAt">When it happened.</param>
/// <param name="Tries">The number of delivery attempts.</param>
/// <param name="Outcome">How the last try ended; null before the first.</param>
/// <param name="DueAt">The time of the next attempt, or null if none is scheduled.</param>
/// <param name="DeliveredAt">When it arrived, or null.</param>
public sealed record Delivery(
    Guid Id,
    string Address,
    string Event,
    DateTimeOffset CreatedAt,
    int Tries,
    string? Outcome,
    DateTimeOffset? DueAt,
    DateTimeOffset? DeliveredAt);

/// <summary>A webhook delivery that's ready to be sent.</summary>
/// <param name="Id">The id of the delivery, the same for every try.</param>
/// <param name="Address">The endpoint's URL.</param>
/// <param name="Secret">The signing secret.</param>
/// <param name="Body">The JSON payload.</param>
public sealed record DueDelivery(Guid Id, string Address, string Secret, string Body)
{
    /// <summary>Whether it's for an applicant tracking system, which has a protocol of its own.</summary>
    public bool IsForTracker { get; init; }
}

/// <summary>The outcome of a webhook delivery attempt.</summary>
/// <param name="HasArrived">Whether the receiver accepted the event.</param>
/// <param name="Text">A short description of the response.</param>
public sealed record DeliveryOutcome(bool HasArrived, string Text)
{
    /// <summary>Whether the receiver asked for no more retries.</summary>
    public bool IsGone { get; init; }

    /// <summary>The retry delay that the receiver requested.</summary>
    public TimeSpan RetryAfter { get; init; }
}
