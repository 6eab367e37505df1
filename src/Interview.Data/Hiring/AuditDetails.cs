namespace Interview.Data.Hiring;

/// <summary>
/// The details of an audit log entry. Never includes a person's name, which would outlive their data.
/// </summary>
internal sealed record AuditDetails
{
    /// <summary>A short description of the subject, such as a question's title.</summary>
    public string Detail { get; init; } = "";

    /// <summary>The assessment. It's looked up where the subject is an assessment or a candidate.</summary>
    public Guid? Assessment { get; init; }

    /// <summary>The candidate's number. It's looked up where the subject is a candidate who still exists.</summary>
    public int? Candidate { get; init; }

    /// <summary>The previous value as display text, such as "13 points".</summary>
    public string? Before { get; init; }

    /// <summary>The new value as display text.</summary>
    public string? After { get; init; }

    /// <summary>The member's stated reason.</summary>
    public string? Reason { get; init; }

    /// <summary>The number of people affected.</summary>
    public int? Affected { get; init; }
}
