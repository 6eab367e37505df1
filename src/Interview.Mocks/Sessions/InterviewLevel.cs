namespace Interview.Mocks.Sessions;

/// <summary>The seniority that a learner interviews for.</summary>
public enum InterviewLevel
{
    /// <summary>A mid-level engineer.</summary>
    Mid,

    /// <summary>A senior engineer.</summary>
    Senior,

    /// <summary>A staff engineer or higher.</summary>
    Staff,
}
