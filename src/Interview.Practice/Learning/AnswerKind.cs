namespace Interview.Practice.Learning;

/// <summary>The kind of question that was answered, which decides where the answer counts.</summary>
public enum AnswerKind
{
    /// <summary>A question that the app grades.</summary>
    Question,

    /// <summary>A question that the learner grades. It's neither correct nor missed.</summary>
    SelfCheck,

    /// <summary>A coding exercise.</summary>
    Code,
}
