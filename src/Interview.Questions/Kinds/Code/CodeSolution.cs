namespace Interview.Questions.Kinds.Code;

/// <summary>A correct solution to a coding exercise.</summary>
/// <param name="Code">The Python source code.</param>
/// <param name="Text">The explanation of why it's correct.</param>
public sealed record CodeSolution(string Code, RichText Text)
{
    /// <summary>The line of the file with its opening fence.</summary>
    internal int Line { get; init; }
}
