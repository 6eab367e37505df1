namespace Interview.Web.Study.Quizzes;

/// <summary>What a question's form holds when it's submitted.</summary>
internal sealed class AnswerSubmitEventArgs : EventArgs
{
    /// <summary>The values of the selected options, separated by commas.</summary>
    public string? Selection { get; init; }
}
