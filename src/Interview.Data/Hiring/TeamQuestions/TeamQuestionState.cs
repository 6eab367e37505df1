namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>The review status of a team's question.</summary>
public enum TeamQuestionState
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
