namespace Interview.Data.Teams.Reports;

/// <summary>What a team has decided about a candidate.</summary>
public enum Decision
{
    /// <summary>Nothing yet.</summary>
    Open,

    /// <summary>The candidate gets to the next step.</summary>
    Advance,

    /// <summary>The candidate doesn't.</summary>
    Decline,
}
