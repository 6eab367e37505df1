namespace Interview.Data.Questions;

/// <summary>The outcome of saving a learner's own questions.</summary>
public enum OwnQuestionOutcome
{
    /// <summary>The command succeeded.</summary>
    Succeeded,

    /// <summary>There's no such learner, or they have no such question.</summary>
    NotFound,

    /// <summary>A question with the same ID is already stored.</summary>
    AlreadyExists,

    /// <summary>The learner would exceed <see cref="OwnQuestions.MaxQuestions"/>.</summary>
    TooManyQuestions,

    /// <summary>The learner's images would exceed <see cref="OwnPictures.MaxMegabytes"/>.</summary>
    ImagesTooLarge,
}
