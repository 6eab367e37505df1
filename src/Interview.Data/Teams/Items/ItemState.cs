namespace Interview.Data.Teams.Items;

/// <summary>How far an organization is with a question of its own.</summary>
public enum ItemState
{
    /// <summary>It's being written.</summary>
    Draft,

    /// <summary>It waits for a second person.</summary>
    InReview,

    /// <summary>Question sets can use it.</summary>
    Published,

    /// <summary>New versions of question sets can't use it any more.</summary>
    Retired,
}
