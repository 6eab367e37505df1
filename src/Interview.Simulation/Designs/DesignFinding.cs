namespace Interview.Simulation.Designs;

/// <summary>A fault in a design, or something that couldn't be judged.</summary>
public sealed record DesignFinding(DesignRule Rule, DesignBox? Box = null, Flow? Flow = null)
{
    public DesignCheck Check { get; init; }

    public Conditions Conditions { get; init; } = new();

    public bool IsFault => Rule is DesignRule.Rate or DesignRule.HotKey or DesignRule.Space or DesignRule.Connections
        or DesignRule.Bandwidth or DesignRule.Blocked or DesignRule.OnlyCopy or DesignRule.Stops
        or DesignRule.NeverStored or DesignRule.Budget;

    /// <summary>Whether a box has more load than its size can take, so that a larger size would help.</summary>
    public bool IsOverload =>
        Rule is DesignRule.Rate or DesignRule.Space or DesignRule.Connections or DesignRule.Bandwidth;
}

public enum DesignCheck
{
    Paths,
    Peak,
    Machine,
    Zone,
}

public enum DesignRule
{
    Rate,
    HotKey,
    Space,
    Connections,
    Bandwidth,

    /// <summary>Urgent work waits behind a backlog.</summary>
    Blocked,
    OnlyCopy,
    Stops,
    NeverStored,
    Budget,

    // The rules from here on leave a question open. They aren't faults.
    NotDrawn,
    UnknownKind,
    OnDisk,
    UnusualHome,
    HowRouted,
    HowWritten,
    MayBeBlocked,
    NoQueue,
    NoCdn,
    Rebuild,
    NotSized,
}
