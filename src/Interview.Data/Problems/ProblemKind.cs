namespace Interview.Data.Problems;

/// <summary>The kinds of problems that users can report about an item.</summary>
public enum ProblemKind
{
    /// <summary>The answer, or another fact, is wrong.</summary>
    Wrong,

    /// <summary>The item is ambiguous or hard to understand.</summary>
    Unclear,

    /// <summary>The item is no longer correct.</summary>
    Outdated,

    /// <summary>A typo or a broken link.</summary>
    Typo,

    Other,
}
