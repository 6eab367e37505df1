namespace Interview.Data.Hiring.Members;

/// <summary>What someone uses the site for, which decides their home page and navigation.</summary>
public enum SiteUsage
{
    /// <summary>They aren't in a team.</summary>
    Studying,

    /// <summary>They're in a team, and haven't practiced.</summary>
    Hiring,

    /// <summary>They're in a team, and have practiced or made a plan.</summary>
    Both,
}
