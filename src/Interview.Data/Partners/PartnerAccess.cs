namespace Interview.Data.Partners;

/// <summary>Whether someone can find partners, and if not, why.</summary>
public enum PartnerAccess
{
    /// <summary>They can.</summary>
    Open,

    /// <summary>The site matches no one.</summary>
    Off,

    /// <summary>They aren't signed in.</summary>
    NoAccount,

    /// <summary>They're in no team.</summary>
    NoTeam,

    /// <summary>They have no confirmed address at a company.</summary>
    NoCompany,

    /// <summary>They haven't given a name yet, or haven't said that they're 18.</summary>
    NoProfile,

    /// <summary>Two people have reported them, and no operator has read that yet.</summary>
    Paused,
}
