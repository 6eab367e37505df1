namespace Interview.Data.Questions;

/// <summary>Who can own questions.</summary>
internal enum OwnerKind
{
    /// <summary>One learner, with or without an account.</summary>
    Learner,

    /// <summary>A hiring team.</summary>
    Organization,
}
