namespace Interview.Data.Hiring.Api;

/// <summary>The permissions that an API key grants.</summary>
[Flags]
public enum ApiScopes
{
    None = 0,

    /// <summary>See question sets.</summary>
    ReadSets = 1,

    /// <summary>Invite candidates, see who is invited, and withdraw invitations.</summary>
    ManageCandidates = 2,

    /// <summary>See candidates' results.</summary>
    ReadResults = 4,
}
