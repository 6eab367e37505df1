namespace Interview.Data.Partners;

/// <summary>Whether a user can use partner matching and, if not, why.</summary>
public enum PartnerAccess
{
    /// <summary>Matching is available.</summary>
    Open,

    /// <summary>Matching is disabled on this site.</summary>
    Off,

    /// <summary>The user isn't signed in.</summary>
    NoAccount,

    /// <summary>The user doesn't belong to a team.</summary>
    NoTeam,

    /// <summary>The user has no confirmed company email address.</summary>
    NoCompany,

    /// <summary>The user hasn't entered a name or confirmed being at least 18.</summary>
    NoProfile,

    /// <summary>Matching is paused until an operator reads the reports that two people filed about the user.</summary>
    Paused,
}
