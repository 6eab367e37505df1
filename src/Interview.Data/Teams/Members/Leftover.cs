namespace Interview.Data.Teams.Members;

/// <summary>Something that still works, though its maker has left or could no longer make it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Maker">Who made it.</param>
public sealed record Leftover(Guid Id, LeftoverKind Kind, Maker Maker);

/// <summary>What can outlast its maker's role.</summary>
public enum LeftoverKind
{
    /// <summary>An API key.</summary>
    Key,

    /// <summary>A link to the results of an assessment.</summary>
    ReportLink,

    /// <summary>An address that is told of events.</summary>
    Webhook,

    /// <summary>A rule by which people join who sign in with an address of a company.</summary>
    JoinRule,
}
