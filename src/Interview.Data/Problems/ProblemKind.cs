namespace Interview.Data.Problems;

/// <summary>What can be wrong with an item.</summary>
public enum ProblemKind
{
    /// <summary>The answer, or another fact, is wrong.</summary>
    Wrong,

    /// <summary>It can be understood in more than one way, or not at all.</summary>
    Unclear,

    /// <summary>It was right once.</summary>
    Outdated,

    /// <summary>A typo, or a link that leads nowhere.</summary>
    Typo,

    /// <summary>Something else.</summary>
    Other,
}
