namespace Interview.Data.Teams.Items;

/// <summary>What can happen to a question of an organization.</summary>
public enum ItemStep
{
    /// <summary>It got a new text, and is a draft again.</summary>
    Written,

    /// <summary>Somebody says something to it.</summary>
    Commented,

    /// <summary>A second person is asked to approve it.</summary>
    SentToReview,

    /// <summary>It needs more work.</summary>
    SentBack,

    /// <summary>A second person approves it.</summary>
    Published,

    /// <summary>It's no longer used.</summary>
    Retired,
}
