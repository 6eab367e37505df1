namespace Interview.Data.Partners;

/// <summary>The interview roles that the user wants to take.</summary>
public enum Turns
{
    /// <summary>Both interviewer and candidate.</summary>
    Both,

    /// <summary>Candidate only.</summary>
    Candidate,

    /// <summary>Interviewer only.</summary>
    Interviewer,
}
