namespace Interview.Mocks.Rounds;

/// <summary>The candidate-facing details of the hiring team that hosts an interview.</summary>
/// <param name="Team">The name of the team.</param>
/// <param name="Title">The title of the candidate's assessment.</param>
/// <param name="KeepUntil">When the interview is deleted.</param>
public sealed record MockHost(string Team, string Title, DateTimeOffset KeepUntil)
{
    /// <summary>The candidate's name, or null if it was deleted.</summary>
    public string? Candidate { get; init; }
}
