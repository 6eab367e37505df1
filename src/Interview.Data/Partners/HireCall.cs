namespace Interview.Data.Partners;

/// <summary>Whether an interviewer would hire the candidate at their level. The names are stored.</summary>
public enum HireCall
{
    /// <summary>Would hire.</summary>
    Yes,

    /// <summary>Would probably hire.</summary>
    LeanYes,

    /// <summary>Wouldn't hire yet.</summary>
    NotYet,
}
