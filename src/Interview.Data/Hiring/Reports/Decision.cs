namespace Interview.Data.Hiring.Reports;

/// <summary>A team's hiring decision for a candidate.</summary>
public enum Decision
{
    /// <summary>No decision has been made.</summary>
    Open,

    /// <summary>The candidate advances to the next stage.</summary>
    Advance,

    /// <summary>The candidate is declined.</summary>
    Decline,
}
