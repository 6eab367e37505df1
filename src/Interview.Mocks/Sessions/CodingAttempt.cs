using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Interview.Mocks.Sessions;

/// <summary>
/// A submission in a timed exercise. It stores the judge's output, so reports needn't rerun the judge. The member
/// names are persisted.
/// </summary>
/// <param name="Message">The failure message, or empty if the code passed.</param>
/// <param name="Line">The line of code that caused the failure, if known.</param>
/// <param name="Run">The failing execution trace.</param>
/// <param name="Mistake">The title of the known mistake that the code matches, if any.</param>
public sealed record CodingAttempt(
    AttemptVerdict Verdict, string Code, string Message, int? Line, ImmutableArray<AttemptStep> Run, string? Mistake)
{
    /// <summary>The cases that passing code was checked on, if they were recorded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Tried { get; init; }
}

/// <summary>A step in an execution trace, described in one sentence.</summary>
/// <param name="Line">The line in the candidate's code, or null for a step or message from the check.</param>
/// <param name="Text">The sentence, with code between backticks.</param>
/// <param name="Matters">Whether the step is needed to understand the trace.</param>
public sealed record AttemptStep(int? Line, string Text, bool Matters);

/// <summary>The judge's verdict of the same name. The member names are persisted.</summary>
public enum AttemptVerdict
{
    Holds,
    Broken,
    Stuck,
    TooStrict,
    Unknown,
    Refused,
}
