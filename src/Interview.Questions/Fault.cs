using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>An error in a content file, with its location and a suggested fix.</summary>
/// <param name="File">The file, relative to the content folder, with forward slashes.</param>
/// <param name="Line">The line, from 1.</param>
/// <param name="Problem">What is wrong, as a sentence.</param>
/// <param name="Advice">What to do about it, as a sentence.</param>
public sealed record Fault(string File, int Line, string Problem, string Advice)
{
    /// <summary>Formats the error on one line, like a compiler diagnostic.</summary>
    public override string ToString() => $"{File}:{Line}: {Problem} {Advice}";

    /// <summary>Removes duplicate errors and sorts the rest by file, line, and message.</summary>
    public static ImmutableArray<Fault> InOrder(IEnumerable<Fault> faults) =>
    [
        .. faults.Distinct()
            .OrderBy(fault => fault.File, StringComparer.Ordinal)
            .ThenBy(fault => fault.Line)
            .ThenBy(fault => fault.Problem, StringComparer.Ordinal),
    ];
}
