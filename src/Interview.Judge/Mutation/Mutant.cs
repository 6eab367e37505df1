namespace Interview.Judge.Mutation;

/// <summary>A program with one small change.</summary>
/// <param name="Line">The line of the change, from 1.</param>
/// <param name="Before">That line in the original, without its indentation.</param>
/// <param name="After">That line in the mutant.</param>
/// <param name="Code">The whole changed program.</param>
public sealed record Mutant(int Line, string Before, string After, string Code)
{
    /// <summary>Identifies the mutant, in Markdown.</summary>
    public string Description => FormattableString.Invariant($"Line {Line}: `{Before}` → `{After}`.");
}
