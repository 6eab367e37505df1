namespace Interview.Data.Hiring.Assessing;

/// <summary>The level of results that candidates see after their attempt.</summary>
public enum CandidateView
{
    /// <summary>Only a confirmation that their answers were received.</summary>
    Nothing,

    /// <summary>Their score.</summary>
    Score,

    /// <summary>Their score, and every question with its answer.</summary>
    Answers,
}
