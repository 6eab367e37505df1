using System.Collections.Immutable;
using Interview.Practice.Planning;

namespace Interview.Data.Model;

/// <summary>The study plan that a learner follows, or followed last.</summary>
internal sealed class StudyPlanRow
{
    public required Guid UserId { get; init; }

    /// <summary>An ID that's regenerated each time a plan starts, and identifies its calendar entries.</summary>
    public required Guid Id { get; init; }

    /// <summary>The plan's slug.</summary>
    public required string Plan { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    public required DateOnly First { get; init; }

    public required Weekdays Week { get; init; }

    /// <summary>The last day of a plan with fixed days. Only the learner's download has it.</summary>
    public DateOnly? Until { get; init; }

    /// <summary>The daily study minutes in an interview plan, or null if the learner hasn't chosen.</summary>
    public int? Minutes { get; init; }

    /// <summary>The learner's time zone, stored because calendar clients don't send one.</summary>
    public required string TimeZone { get; init; }

    /// <summary>The tasks that were manually checked off, with their completion times.</summary>
    public required ImmutableSortedDictionary<string, DateTimeOffset> Ticks { get; init; }

    /// <summary>The secret key in the calendar feed's URL, for clients that can't sign in.</summary>
    public required string CalendarKey { get; init; }

    public bool IsStopped { get; init; }
}
