namespace Interview.Questions;

/// <summary>The exception that's thrown when text can't be parsed as a question.</summary>
/// <param name="fault">The parse error and its location.</param>
public sealed class UnreadableQuestionException(Fault fault) : FormatException(fault.ToString())
{
    /// <summary>The parse error and its location.</summary>
    public Fault Fault { get; } = fault;
}
