using System.Collections.Immutable;

namespace Interview.Judge;

/// <summary>A verdict and its explanation. The same code and exercise give the same result on every machine.</summary>
/// <param name="Verdict">The verdict.</param>
/// <param name="Message">
/// The explanation, or empty if the code passes without polling. It's plain text that may quote code in backticks.
/// </param>
public sealed record Judgment(Verdict Verdict, string Message)
{
    /// <summary>The number of distinct states explored.</summary>
    public int States { get; init; }

    /// <summary>
    /// The line that was refused, failed, or exhausted the budget, or null if no single line is responsible.
    /// </summary>
    public Place? Place { get; init; }

    /// <summary>
    /// Whether the code is refused for valid Python that the judge lacks, so it may be correct. False for a syntax
    /// error, a name that the exercise forbids, tampering with the check, and every other verdict.
    /// </summary>
    public bool IsUnsupported { get; init; }

    /// <summary>The description of what was tested: the docstring of <c>check</c>, or empty.</summary>
    public string Tried { get; init; } = "";

    /// <summary>The names of the threads and processes of <see cref="Run"/>; the first is the check's own.</summary>
    public ImmutableArray<string> Threads { get; init; } = [];

    /// <summary>The steps of a shortest run that fails or gets stuck. Empty for other verdicts.</summary>
    public ImmutableArray<RunStep> Run { get; init; } = [];

    /// <summary>A likely cause that the run alone doesn't reveal, such as the wrong clock; usually empty.</summary>
    public string Advice { get; init; } = "";

    /// <summary>False if there were too many states to be sure that no shorter run fails.</summary>
    public bool RunIsShortest { get; init; } = true;

    /// <summary>
    /// A signature of the run's lock and service calls and its failure, independent of the code's identifiers.
    /// </summary>
    internal string Outline { get; init; } = "";

    /// <summary>The internal error that aborted judging, if any, for logging. The verdict is then unknown.</summary>
    public Exception? Fault { get; init; }

    /// <summary>
    /// Determines whether another submission fails the same exercise through the same calls and waits.
    /// </summary>
    /// <param name="other">The judgment of the other code, such as a named mistake.</param>
    public bool FailsLike(Judgment other) =>
        Outline.Length > 0 && Verdict == other.Verdict && Outline == other.Outline;
}
