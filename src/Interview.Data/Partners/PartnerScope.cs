namespace Interview.Data.Partners;

/// <summary>The group of users who can be matched with each other.</summary>
public enum PartnerScope
{
    /// <summary>Matching is disabled on this site.</summary>
    Off,

    /// <summary>Members of the same team.</summary>
    Team,

    /// <summary>Accounts whose confirmed addresses have the same domain.</summary>
    Company,

    /// <summary>All accounts whose owners have said that they're 18.</summary>
    Everyone,
}
