namespace Interview.Data.Outages;

/// <summary>What a write to a running session saves.</summary>
public enum SaveKind
{
    /// <summary>A choice, or typed text.</summary>
    Answer,

    /// <summary>Anything else, such as the position or a flag. A page's answers wait behind it.</summary>
    Progress,
}
