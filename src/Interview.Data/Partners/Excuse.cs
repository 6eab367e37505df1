namespace Interview.Data.Partners;

/// <summary>Why someone missed a match.</summary>
public enum Excuse
{
    /// <summary>They forgot.</summary>
    Forgot,

    /// <summary>Something came up.</summary>
    Busy,

    /// <summary>Their connection failed, so it doesn't count.</summary>
    Connection,
}
