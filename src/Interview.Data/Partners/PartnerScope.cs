namespace Interview.Data.Partners;

/// <summary>Among whom people find partners.</summary>
public enum PartnerScope
{
    /// <summary>The site matches no one.</summary>
    Off,

    /// <summary>Members of the same team.</summary>
    Team,

    /// <summary>Accounts whose confirmed addresses have the same domain.</summary>
    Company,

    /// <summary>All accounts whose owners have said that they're 18.</summary>
    Everyone,
}
