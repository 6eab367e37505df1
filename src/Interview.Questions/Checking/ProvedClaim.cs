namespace Interview.Questions.Checking;

/// <summary>The result of verifying a key, a <c>check:</c> fact, or a drill's requirement in the simulator.</summary>
/// <param name="Question">The question's id.</param>
/// <param name="Scenario">The scenario with every setting, such as <c>quorum?n=3&amp;w=2&amp;r=2&amp;…</c>.</param>
/// <param name="Fact">The name of the fact.</param>
/// <param name="Expected">The value that the question expects.</param>
/// <param name="Actual">What the simulator computes, or null if it has no such scenario, setting or fact.</param>
/// <param name="Holds">Whether the two agree.</param>
/// <param name="Line">The line of the check in the question's file, from 1.</param>
public sealed record ProvedClaim(
    string Question, string Scenario, string Fact, string Expected, string? Actual, bool Holds, int Line)
{
    /// <summary>The suggested fix if the claim fails, or null for a <c>check:</c>.</summary>
    internal string? Advice { get; init; }

    /// <summary>The error message if a claim about the key fails, or null for other claims.</summary>
    public string? Problem { get; init; }

    /// <summary>The run that contradicts the key, one step to a line. Null if there's none to show.</summary>
    public string? Transcript { get; init; }

    /// <summary>Whether the claim is a drill's requirement rather than a <c>check:</c>.</summary>
    public bool IsDrill => Advice is not null;
}
