namespace Interview.Data.Code;

/// <summary>The outcome of recording an attempt at an exercise.</summary>
public enum CodeAttemptOutcome
{
    /// <summary>The command succeeded.</summary>
    Succeeded,

    /// <summary>There's no such learner.</summary>
    NotFound,

    /// <summary>The judge refused the code or reached no verdict.</summary>
    NotJudged,

    /// <summary>The exercise doesn't accept the text as an answer.</summary>
    InvalidCode,

    /// <summary>The code repeats the previous attempt.</summary>
    Unchanged,
}
