namespace Interview.Data.Hiring.PassingScores;

/// <summary>A score's position relative to the passing score. It's advisory; a person makes the decision.</summary>
public enum ScoreGroup
{
    /// <summary>Above the passing score by more than the margin of error.</summary>
    Above,

    /// <summary>Too close to call.</summary>
    Close,

    /// <summary>Below the passing score by more than the margin of error.</summary>
    Below,
}
