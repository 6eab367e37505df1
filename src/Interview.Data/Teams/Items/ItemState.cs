namespace Interview.Data.Teams.Items;

/// <summary>The review status of a team's question.</summary>
public enum ItemState
{
    /// <summary>The question is being written.</summary>
    Draft,

    /// <summary>The question is awaiting another member's approval.</summary>
    InReview,

    /// <summary>The question is available to question sets.</summary>
    Published,

    /// <summary>The question is unavailable to new versions of question sets.</summary>
    Retired,
}
