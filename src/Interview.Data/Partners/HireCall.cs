namespace Interview.Data.Partners;

/// <summary>Whether an interviewer would hire the candidate at their level. The names are stored.</summary>
public enum HireCall
{
    /// <summary>They would.</summary>
    Yes,

    /// <summary>They probably would.</summary>
    LeanYes,

    /// <summary>They wouldn't yet.</summary>
    NotYet,
}
