namespace Interview.Practice.Memory;

/// <summary>Whether an item is new, known, or forgotten.</summary>
public enum LearningPhase
{
    /// <summary>New: asked again the next day.</summary>
    Learning = 1,

    /// <summary>Known: asked again after days.</summary>
    Review = 2,

    /// <summary>Known once and forgotten: asked again the next day.</summary>
    Relearning = 3,
}
