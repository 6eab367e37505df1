namespace Interview.Data.Preferences;

/// <summary>Whether things move on their own.</summary>
public enum Motion
{
    /// <summary>As the learner's system has it.</summary>
    System,

    /// <summary>Nothing glides or fades.</summary>
    Reduced,
}
