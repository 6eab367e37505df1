using System.Collections.Immutable;

namespace Interview.Judge;

/// <summary>A verdict with its reason. The same code and exercise give the same one on every machine.</summary>
/// <param name="Verdict">The verdict.</param>
/// <param name="Message">
/// Why, in a sentence or a few; empty if the code holds without polling. It's plain text that may quote the code
/// between backticks.
/// </param>
public sealed record Judgment(Verdict Verdict, string Message)
{
    /// <summary>How many different states were seen.</summary>
    public int States { get; init; }

    /// <summary>
    /// The line that is refused, fails, or uses up the budget; null where no single line is to blame.
    /// </summary>
    public Place? Place { get; init; }

    /// <summary>
    /// Whether the code is refused for valid Python that the judge lacks, so it may be correct. False for a syntax
    /// error, a name that the exercise forbids, tampering with the check, and every other verdict.
    /// </summary>
    public bool IsUnsupported { get; init; }

    /// <summary>What was tried: the docstring of <c>check</c>, or empty.</summary>
    public string Tried { get; init; } = "";

    /// <summary>The names of the threads and processes of <see cref="Run"/>; the first is the check's own.</summary>
    public ImmutableArray<string> Threads { get; init; } = [];

    /// <summary>A shortest run that is broken or stuck; empty for other verdicts.</summary>
    public ImmutableArray<RunStep> Run { get; init; } = [];

    /// <summary>A likely cause that the run alone doesn't reveal, such as the wrong clock; usually empty.</summary>
    public string Advice { get; init; } = "";

    /// <summary>False if there were too many states to be sure that no shorter run fails.</summary>
    public bool RunIsShortest { get; init; } = true;

    /// <summary>What the run does with locks and services, and how it fails, without the code's own words.</summary>
    internal string Outline { get; init; } = "";

    /// <summary>A fault of the judge itself that ended the judging, for a log; the verdict is then unknown.</summary>
    public Exception? Fault { get; init; }

    /// <summary>Whether other code fails the same exercise in the same way: by the same calls and waits.</summary>
    /// <param name="other">The judgment of the other code, such as a named mistake.</param>
    public bool FailsLike(Judgment other) =>
        Outline.Length > 0 && Verdict == other.Verdict && Outline == other.Outline;
}
