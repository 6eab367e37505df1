namespace Interview.Data.Partners;

/// <summary>The status of a match. Only proposed and agreed matches are open.</summary>
public enum MatchState
{
    /// <summary>At least one partner hasn't accepted yet.</summary>
    Proposed,

    /// <summary>Both partners accepted.</summary>
    Agreed,

    /// <summary>A partner declined or didn't respond.</summary>
    Declined,

    /// <summary>A user found another partner or stopped searching.</summary>
    Withdrawn,

    /// <summary>A partner canceled after both had accepted.</summary>
    Canceled,

    /// <summary>At least one partner didn't show up.</summary>
    Missed,

    /// <summary>A partner left early.</summary>
    Left,

    /// <summary>The match took place.</summary>
    Held,
}
