using Interview.Data.Preferences;

namespace Interview.Data.Model;

/// <summary>A learner's settings. Learners without a row use the defaults.</summary>
internal sealed class SettingsRow
{
    public required Guid UserId { get; init; }

    public required LearnerSettings Settings { get; init; }

    /// <summary>When the last review reminder was emailed, or a time far in the past if none was.</summary>
    public DateTimeOffset RemindedAt { get; init; }

    /// <summary>The learner's time zone history; see <see cref="LearnerDays"/>.</summary>
    public string? Zones { get; init; }
}
