using Interview.Judge.Searching;

namespace Interview.Judge;

/// <summary>Runs Python under every thread interleaving, crash, and duplicate delivery that a check allows.</summary>
/// <remarks>The code is interpreted: it can't reach a file, the network, a clock, or .NET.</remarks>
public static class CodeJudge
{
    /// <summary>The maximum length of code. Despite the name, it counts characters, as the editor does.</summary>
    public const int MaxBytes = 20 * 1024;

    /// <summary>Judges code against an exercise's check.</summary>
    /// <param name="code">The Python source, which doesn't have to be valid.</param>
    /// <param name="exercise">The exercise.</param>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public static Judgment Judge(string code, Exercise exercise, CancellationToken cancel = default) =>
        new JudgeRun(code, exercise, Limits.Standard, cancel).Judge();

    /// <summary>Returns only the verdict, which is quicker for broken code.</summary>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public static Verdict FindVerdict(string code, Exercise exercise, CancellationToken cancel = default) =>
        new JudgeRun(code, exercise, Limits.Standard with { ShortensBrokenRuns = false }, cancel).Judge().Verdict;

    /// <summary>Judges a file that has a <c>check()</c> of its own.</summary>
    /// <param name="file">The Python source, which doesn't have to be valid.</param>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public static Judgment JudgeFile(string file, CancellationToken cancel = default) =>
        new JudgeRun(file, exercise: null, Limits.Standard, cancel).Judge();
}
