namespace Interview.Data.Partners;

/// <summary>Why someone missed a match.</summary>
public enum NoShowReason
{
    /// <summary>The user forgot.</summary>
    Forgot,

    /// <summary>Something came up.</summary>
    Busy,

    /// <summary>The user's connection failed, so the miss doesn't count.</summary>
    Connection,
}
