using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People.Table;

/// <summary>One test or interview of a candidate, as one member may see it.</summary>
/// <param name="Record">The ID of the candidate's record.</param>
/// <param name="Assessment">The assessment that the record belongs to.</param>
public closed record HiringStage(Guid Record, Guid Assessment, StageSource Source)
{
    /// <summary>The ID that a decision names: the record's for a test, or else the interview's.</summary>
    public abstract Guid Id { get; }

    /// <summary>The candidate's name, or their number if it's deleted or hidden.</summary>
    public abstract string Name { get; }

    /// <summary>The email address, or null if it's deleted or hidden.</summary>
    public abstract string? Email { get; }

    /// <summary>What happens next. It never depends on anything that's hidden from the member.</summary>
    public abstract StageState State { get; }

    /// <summary>The decision, or null if it's hidden or the stage can't have one yet.</summary>
    public abstract Decision? Decision { get; }

    /// <summary>Whether the candidate is waiting to be told a decision that the member can see.</summary>
    public bool IsUntold { get; init; }

    /// <summary>Whether the candidate deleted their data.</summary>
    public abstract bool HasWithdrawn { get; }

    /// <summary>Whether a member who makes decisions can make or change this one.</summary>
    public bool IsDecidable => Decision is not null && !HasWithdrawn;
}

/// <summary>A test, or a set's interviews. Only stages with the same source are comparable.</summary>
/// <param name="Id">The test's ID, or the set's.</param>
/// <param name="OpensAt">When the test opened, or null for interviews.</param>
public sealed record StageSource(Guid Id, string Title, DateTimeOffset? OpensAt)
{
    /// <summary>Whether it's a test.</summary>
    public bool IsTest => OpensAt is not null;

    /// <summary>Whether it's a test that no one can start anymore.</summary>
    public bool IsClosed { get; init; }
}

/// <summary>Where a stage stands, in the order that the team's list shows.</summary>
public enum StageState
{
    /// <summary>It's finished, and has no decision.</summary>
    ToDecide,

    /// <summary>Its answers need grading.</summary>
    ToGrade,

    /// <summary>It has a decision.</summary>
    Decided,

    /// <summary>It's waiting for the candidate or for a scorecard.</summary>
    Waiting,

    /// <summary>It needs nothing from the member, such as after an invitation was withdrawn.</summary>
    Closed,
}
