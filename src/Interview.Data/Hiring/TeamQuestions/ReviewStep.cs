namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>An action in the review of a team question or a set.</summary>
public enum ReviewStep
{
    /// <summary>The text was edited. If the team requires approval, the question returns to draft.</summary>
    Written,

    /// <summary>A member added a comment.</summary>
    Commented,

    /// <summary>The question was submitted for another member's approval.</summary>
    SentToReview,

    /// <summary>The question was returned for changes.</summary>
    SentBack,

    /// <summary>The question was published, by another member if the team requires approval.</summary>
    Published,

    /// <summary>The question was retired from use.</summary>
    Retired,
}
