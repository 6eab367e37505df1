namespace Interview.Data.Partners;

/// <summary>Where a match stands. The first two are open.</summary>
public enum MatchState
{
    /// <summary>Not both have said yes.</summary>
    Proposed,

    /// <summary>Both have.</summary>
    Agreed,

    /// <summary>One said no, or didn't answer.</summary>
    Declined,

    /// <summary>One has found another partner, or has stopped looking.</summary>
    Withdrawn,

    /// <summary>One called it off after both had agreed.</summary>
    Canceled,

    /// <summary>Not both came.</summary>
    Missed,

    /// <summary>One left before the end.</summary>
    Left,

    /// <summary>It took place.</summary>
    Held,
}
