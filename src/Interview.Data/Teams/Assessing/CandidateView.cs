namespace Interview.Data.Teams.Assessing;

/// <summary>What candidates see after their attempt.</summary>
public enum CandidateView
{
    /// <summary>That their answers have arrived.</summary>
    Nothing,

    /// <summary>Their score.</summary>
    Score,

    /// <summary>Their score, and every question with its answer.</summary>
    Answers,
}
