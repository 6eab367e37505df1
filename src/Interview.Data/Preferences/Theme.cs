namespace Interview.Data.Preferences;

/// <summary>The colours of the pages.</summary>
public enum Theme
{
    /// <summary>As the learner's system has it.</summary>
    System,

    /// <summary>Dark on light.</summary>
    Light,

    /// <summary>Light on dark.</summary>
    Dark,
}
