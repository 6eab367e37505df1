namespace Interview.Data.Hiring.Assessing;

/// <summary>The resources that candidates may use during an assessment.</summary>
public enum AllowedHelp
{
    /// <summary>Nothing, as at a whiteboard.</summary>
    None,

    /// <summary>Notes, documentation, and a search, but no AI.</summary>
    Notes,

    /// <summary>Whatever they use at work, AI included.</summary>
    Ai,
}
