namespace Interview.Data.Preferences;

/// <summary>The color theme.</summary>
public enum Theme
{
    /// <summary>Follows the operating system's setting.</summary>
    System,

    /// <summary>Dark on light.</summary>
    Light,

    /// <summary>Light on dark.</summary>
    Dark,
}
