using Interview.Practice.Planning;

namespace Interview.Data.Plans;

/// <summary>A study plan that a learner follows.</summary>
/// <param name="Id">Identifies its calendar events.</param>
/// <param name="Plan">The slug of its preset, or <see cref="FollowedPlans.CoachSlug"/>.</param>
/// <param name="Dates">When its days are due.</param>
/// <param name="TimeZone">The name of the time zone that the learner had when they last changed something.</param>
/// <param name="Ticks">What was ticked by hand, and when.</param>
public sealed record FollowedPlan(
    Guid Id,
    string Plan,
    StudyDates Dates,
    string TimeZone,
    IReadOnlyDictionary<string, DateTimeOffset> Ticks)
{
    /// <summary>The minutes a day in a plan for an interview; null where the learner hasn't chosen.</summary>
    public int? Minutes { get; init; }

    /// <summary>When the learner first had a plan.</summary>
    public DateTimeOffset StartedAt { get; init; }

    /// <summary>Whether the learner has stopped it.</summary>
    public bool IsStopped { get; init; }
}
