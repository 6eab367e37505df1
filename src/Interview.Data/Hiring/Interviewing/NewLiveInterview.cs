namespace Interview.Data.Hiring.Interviewing;

/// <summary>A live interview to set up.</summary>
/// <param name="Panel">The IDs of the members who interview.</param>
public sealed record NewLiveInterview(IReadOnlyList<Guid> Panel)
{
    /// <summary>A record of the candidate, or null to go by <see cref="Name"/> and <see cref="Email"/>.</summary>
    public Guid? Candidate { get; init; }

    /// <summary>The candidate's name.</summary>
    public string Name { get; init; } = "";

    /// <summary>The candidate's email address. May be empty.</summary>
    public string Email { get; init; } = "";

    /// <summary>The slug of a mock interview whose stages follow the set's questions, if any.</summary>
    public string? Mock { get; init; }
}
