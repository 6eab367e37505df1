using System.Diagnostics.CodeAnalysis;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Claim;

/// <summary>
/// A claim to accept or refute. Accepting a true claim, or submitting a run that refutes a false one, scores 1.
/// </summary>
/// <remarks>The canonical response is <see cref="Holds"/> or the text of the run's link.</remarks>
public sealed record ClaimQuestion : DrillQuestion
{
    /// <summary>The response that accepts the claim as true.</summary>
    public const string Holds = "holds";

    [SetsRequiredMembers]
    internal ClaimQuestion(QuestionHead head, int line, ClaimDrill drill)
        : base(head, line)
    {
        Drill = drill;
    }

    /// <inheritdoc/>
    public override string Kind => ClaimKind.KindName;

    /// <inheritdoc/>
    public override string Sort => "Claim";

    /// <summary>The drill that defines the claim and checks responses.</summary>
    public ClaimDrill Drill { get; }

    /// <inheritdoc/>
    public override RichText RightAnswer => Refutation.Search switch
    {
        { CanBreak: true, Run: { } run } => RunDescriber.Describe(Refutation, run, this) is var words
            ? new RichText($"<p>The claim is false. This refutes it:</p>{words.Html}", $"It is false: {words.Plain}")
            : words,
        { CanBreak: false } => RichText.Of($"The claim holds. {None}"),
        _ => RichText.Of(Unknown),
    };

    private BreakDrill Refutation => Drill.Refutation;

    private string None => $"The simulator checked all {RunGrader.FormatSearchSize(Refutation)}, and none refutes it.";

    private string Unknown => $"The simulator cannot tell after {RunGrader.FormatSearchSize(Refutation)}.";

    /// <inheritdoc/>
    public override void Prepare() => RunGrader.Prepare(Refutation);

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted) =>
        submitted.Length <= 16 && submitted.Trim().Equals(Holds, StringComparison.OrdinalIgnoreCase)
            ? new ResponseReading(Holds, Problem: null)
            : RunResponse.Read(Refutation, submitted);

    /// <inheritdoc/>
    public override Grade Mark(string response) => (response, Drill.IsTrue) switch
    {
        (Holds, true) => Grade.Of(1, "It holds.", None),
        (Holds, false) => Grade.Of(0, "The claim is false: the simulator finds a counterexample."),
        (Holds, null) => Grade.Of(0, Unknown),
        (_, true) when RunGrader.GradeRun(Refutation, RunResponse.Run(response), Phrases) is { Score: < 1 } grade =>
            grade with { Findings = grade.Findings.Add(RichText.Of($"The claim holds. {None}")) },
        _ => RunGrader.GradeRun(Refutation, RunResponse.Run(response), Phrases),
    };

    /// <inheritdoc/>
    public override RichText Describe(string response) => response == Holds
        ? RichText.Of("The claim holds")
        : RunDescriber.Describe(Refutation, RunResponse.Run(response), this);

    /// <inheritdoc/>
    public bool Equals(ClaimQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal override DrillProof Prove() => new(
        Refutation.Promise.Name,
        "true or false",
        Drill.IsTrue switch
        {
            true => $"true: {RunGrader.FormatSearchSize(Refutation)} checked",
            false => "false: a run refutes it",
            null => $"unknown after {RunGrader.FormatSearchSize(Refutation)}",
        },
        Drill.IsTrue is not null,
        "Use smaller values or fewer adjustable settings, so that the simulator can check every case.");
}
