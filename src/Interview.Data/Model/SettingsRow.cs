using Interview.Data.Preferences;

namespace Interview.Data.Model;

/// <summary>What a learner has chosen; no row means that nothing was.</summary>
internal sealed class SettingsRow
{
    public required Guid UserId { get; init; }

    public required LearnerSettings Settings { get; init; }

    /// <summary>When the last email about due reviews was sent; long ago for who never had one.</summary>
    public DateTimeOffset RemindedAt { get; init; }

    /// <summary>In which time zones the learner was, and since when: see <see cref="LearnerDays"/>.</summary>
    public string? Zones { get; init; }
}
