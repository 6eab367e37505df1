namespace Interview.Data.Partners;

/// <summary>Which roles someone wants.</summary>
public enum Turns
{
    /// <summary>They interview each other.</summary>
    Both,

    /// <summary>They only want to be interviewed.</summary>
    Candidate,

    /// <summary>They only want to interview.</summary>
    Interviewer,
}
