namespace Interview.Practice.Coaching;

/// <summary>What a question shows after an answer. A later member is asked first.</summary>
public enum AnswerDisplay
{
    Text,

    /// <summary>A drawing or a scenario that explains the answer, without deciding it.</summary>
    Picture,

    /// <summary>A run that decides the answer.</summary>
    Run,
}
