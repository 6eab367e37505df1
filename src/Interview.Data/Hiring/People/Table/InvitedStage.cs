using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People.Table;

/// <summary>An invitation without a result, or a colleague's. Only members who can invite see it.</summary>
/// <param name="StoredName">The name, or null if the candidate deleted their data.</param>
public sealed record InvitedStage(
    Guid Record, StageSource Source, int Number, string? StoredName, string? Email, InvitationStatus Status)
    : HiringStage(Record, Source.Id, Source)
{
    /// <summary>Whether a colleague is trying out the questions.</summary>
    public bool IsColleague { get; init; }

    /// <inheritdoc/>
    public override Guid Id => Record;

    /// <inheritdoc/>
    public override string Name => StoredName ?? $"Candidate {Number}";

    /// <inheritdoc/>
    public override string? Email { get; } = Email;

    /// <inheritdoc/>
    public override StageState State =>
        Status is InvitationStatus.Invited or InvitationStatus.Undelivered or InvitationStatus.Started
            ? StageState.Waiting
            : StageState.Closed;

    /// <inheritdoc/>
    public override Decision? Decision => null;

    /// <inheritdoc/>
    public override bool HasWithdrawn => StoredName is null;
}
