namespace Interview.Data.Hiring;

/// <summary>A member's role in a team, from least to most privileged.</summary>
public enum TeamRole
{
    /// <summary>Reads reports, such as a hiring manager.</summary>
    Viewer,

    /// <summary>Reviews questions and grades answers.</summary>
    Reviewer,

    /// <summary>Writes questions, puts sets together, and invites candidates.</summary>
    Curator,

    /// <summary>Decides who is a member.</summary>
    Owner,
}
