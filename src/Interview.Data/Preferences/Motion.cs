namespace Interview.Data.Preferences;

/// <summary>The animation preference.</summary>
public enum Motion
{
    /// <summary>Follows the operating system's setting.</summary>
    System,

    /// <summary>Disables transitions and animations.</summary>
    Reduced,
}
