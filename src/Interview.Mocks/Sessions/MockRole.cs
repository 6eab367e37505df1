namespace Interview.Mocks.Sessions;

/// <summary>A participant's role in a mock interview.</summary>
public enum MockRole
{
    /// <summary>The participant being interviewed.</summary>
    Candidate,

    /// <summary>The partner or built-in interviewer that asks the questions.</summary>
    Interviewer,
}
