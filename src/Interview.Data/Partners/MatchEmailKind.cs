namespace Interview.Data.Partners;

/// <summary>The kinds of email notifications about a match.</summary>
public enum MatchEmailKind
{
    /// <summary>A match was proposed.</summary>
    Proposed,

    /// <summary>Both partners accepted.</summary>
    Agreed,

    /// <summary>The match starts soon, and the user is asked to confirm.</summary>
    StillGood,

    /// <summary>The match was canceled.</summary>
    Canceled,
}
