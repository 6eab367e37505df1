namespace Interview.Practice;

/// <summary>How sure a learner is of an answer.</summary>
public enum Confidence
{
    /// <summary>Unsure. Scores best when the probability of being correct is under 67%.</summary>
    Low = 1,

    /// <summary>Fairly sure. Scores best when the probability of being correct is 67% to 80%.</summary>
    Middle = 2,

    /// <summary>Very sure. Scores best when the probability of being correct is over 80%.</summary>
    High = 3,
}
