using Interview.Judge;

namespace Interview.Questions.Kinds.Code;

/// <summary>A plausible but incorrect solution to a coding exercise.</summary>
/// <param name="Title">Its name, without Markdown.</param>
/// <param name="Verdict">The verdict that it gets.</param>
/// <param name="Code">The Python source code.</param>
/// <param name="Text">Why it fails.</param>
public sealed record CodeMistake(string Title, Verdict Verdict, string Code, RichText Text)
{
    /// <summary>The line of the file with its opening fence.</summary>
    internal int Line { get; init; }
}
