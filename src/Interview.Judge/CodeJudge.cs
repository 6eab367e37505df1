using Interview.Judge.Searching;

namespace Interview.Judge;

/// <summary>Runs Python under every order of threads, and every crash and duplicate that a check allows.</summary>
/// <remarks>The code is interpreted: it can't reach a file, the network, a clock, or .NET.</remarks>
public static class CodeJudge
{
    /// <summary>The most bytes of code, as UTF-8; more are refused.</summary>
    public const int MostBytes = 20 * 1024;

    /// <summary>Judges code against an exercise's check.</summary>
    /// <param name="code">Any text.</param>
    /// <param name="exercise">The exercise.</param>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public static Judgment Judge(string code, Exercise exercise, CancellationToken cancel = default) =>
        new Trial(code, exercise, Limits.Standard, cancel).Judge();

    /// <summary>Judges a file that has a <c>check()</c> of its own.</summary>
    /// <param name="file">Any text.</param>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public static Judgment JudgeFile(string file, CancellationToken cancel = default) =>
        new Trial(file, exercise: null, Limits.Standard, cancel).Judge();
}
