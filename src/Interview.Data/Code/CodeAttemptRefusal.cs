namespace Interview.Data.Code;

/// <summary>The reason why an attempt at an exercise wasn't recorded.</summary>
public closed record CodeAttemptRefusal(string Message) : Refusal(Message)
{
    /// <summary>The judge refused the code or reached no verdict.</summary>
    public sealed record NotJudged() : CodeAttemptRefusal("We couldn't test this code, so it doesn't count.");

    /// <summary>The exercise doesn't accept the text as an answer.</summary>
    public sealed record InvalidCode() : CodeAttemptRefusal("This code is empty or too long.");

    /// <summary>The code repeats the previous attempt.</summary>
    public sealed record Unchanged() : CodeAttemptRefusal("This code is the same as your last attempt.");
}
