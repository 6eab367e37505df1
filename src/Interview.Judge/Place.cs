using System.Runtime.InteropServices;

namespace Interview.Judge;

/// <summary>A line's location in the submitted code or the check.</summary>
/// <param name="Source">The source file that contains the line.</param>
/// <param name="Line">The one-based line number.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Place(Source Source, int Line);

/// <summary>Identifies a Python source file: the submitted code or the check.</summary>
public enum Source
{
    /// <summary>The code that is judged.</summary>
    Code,

    /// <summary>The exercise's check.</summary>
    Check,
}
