namespace Interview.Data.Hiring.Members;

/// <summary>An entry of the audit log.</summary>
/// <param name="By">The member's email address or the API key's name, or null if the account was deleted.</param>
/// <param name="Subject">The ID of the action's target.</param>
/// <param name="Detail">What changed, in a few words; may be empty.</param>
public sealed record AuditEntry(DateTimeOffset At, string? By, TeamAction Action, Guid Subject, string Detail)
{
    /// <summary>Whether the app did it by itself, such as in an upgrade.</summary>
    public bool IsAutomatic { get; init; }

    /// <summary>The title of the related assessment or question set, if any.</summary>
    public string? Title { get; init; }

    /// <summary>The related candidate's number, if any.</summary>
    public int? Number { get; init; }

    /// <summary>The related candidate's name, unless it has been deleted.</summary>
    public string? Name { get; init; }

    /// <summary>The affected member's email address, unless their account has been deleted.</summary>
    public string? SubjectEmail { get; init; }

    /// <summary>The previous value, if any.</summary>
    public string? Before { get; init; }

    /// <summary>The new value, if any.</summary>
    public string? After { get; init; }

    /// <summary>The member's stated reason, if any.</summary>
    public string? Reason { get; init; }

    /// <summary>The number of people affected, if applicable.</summary>
    public int? Affected { get; init; }

    /// <summary>Whether the details are left out, because the reader still has to score the candidate.</summary>
    public bool IsDecisionHidden { get; init; }
}
