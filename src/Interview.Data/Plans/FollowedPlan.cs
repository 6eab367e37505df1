using Interview.Practice.Planning;

namespace Interview.Data.Plans;

/// <summary>A study plan that a learner follows.</summary>
/// <param name="Id">Identifies its calendar events.</param>
/// <param name="Plan">The slug of its preset, or <see cref="FollowedPlans.CoachSlug"/>.</param>
/// <param name="Dates">The plan's schedule.</param>
/// <param name="TimeZone">The learner's time zone at the time of their last change.</param>
/// <param name="Ticks">The tasks that were manually checked off, with their completion times.</param>
public sealed record FollowedPlan(
    Guid Id,
    string Plan,
    StudyDates Dates,
    string TimeZone,
    IReadOnlyDictionary<string, DateTimeOffset> Ticks)
{
    /// <summary>The daily study minutes in an interview plan, or null if the learner hasn't chosen.</summary>
    public int? Minutes { get; init; }

    /// <summary>When the learner first had a plan.</summary>
    public DateTimeOffset StartedAt { get; init; }

    /// <summary>Whether the learner has stopped the plan.</summary>
    public bool IsStopped { get; init; }
}
