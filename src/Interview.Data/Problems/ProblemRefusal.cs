namespace Interview.Data.Problems;

/// <summary>The reason why a problem report wasn't saved.</summary>
public closed record ProblemRefusal(string Message) : Refusal(Message)
{
    /// <summary>The text is empty or too long.</summary>
    public sealed record BadText(int Max) : ProblemRefusal($"Describe the problem in 1 to {Max} characters.");

    /// <summary>The item has too many open reports, or the sender has sent too many.</summary>
    public sealed record TooMany() : ProblemRefusal(
        "We can't take more reports right now. Please try again in an hour.");
}
