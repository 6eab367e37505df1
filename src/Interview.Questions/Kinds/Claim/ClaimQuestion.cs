using System.Diagnostics.CodeAnalysis;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Kernel;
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

    private const int MaxHoldsLength = 16;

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
        { CanBreak: true, Run: { } run } => DescribeCounterexample(run),
        { CanBreak: false } => RichText.Of($"The claim holds. {NoneRefutesText}"),
        _ => RichText.Of(UnknownText),
    };

    private BreakDrill Refutation => Drill.Refutation;

    private string NoneRefutesText =>
        $"The simulator checked all {RunGrader.FormatSearchSize(Refutation)}, and none refutes it.";

    private string UnknownText => $"The simulator cannot tell after {RunGrader.FormatSearchSize(Refutation)}.";

    /// <inheritdoc/>
    public override void Prepare() => RunGrader.Prepare(Refutation);

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var acceptsClaim = submitted.Length <= MaxHoldsLength
            && submitted.Trim().Equals(Holds, StringComparison.OrdinalIgnoreCase);
        if (acceptsClaim)
        {
            return new ResponseReading(Holds, Problem: null);
        }

        return RunResponse.Read(Refutation, submitted);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        var isClaimTrue = Drill.IsTrue;
        if (response == Holds)
        {
            return isClaimTrue switch
            {
                true => Grade.Of(1, "It holds.", NoneRefutesText),
                false => Grade.Of(0, "The claim is false: the simulator finds a counterexample."),
                null => Grade.Of(0, UnknownText),
            };
        }

        var grade = RunGrader.GradeRun(Refutation, RunResponse.Run(response), Phrases);
        if (isClaimTrue == true && grade.Score < 1)
        {
            return grade with { Findings = grade.Findings.Add(RichText.Of($"The claim holds. {NoneRefutesText}")) };
        }

        return grade;
    }

    /// <inheritdoc/>
    public override RichText Describe(string response)
    {
        if (response == Holds)
        {
            return RichText.Of("The claim holds");
        }

        return RunDescriber.Describe(Refutation, RunResponse.Run(response), this);
    }

    /// <inheritdoc/>
    public override bool IsAnsweredWithSteps => Refutation is RunDrill;

    /// <inheritdoc/>
    public override string? FindChosenScenario(string submitted) =>
        RunResponse.FindChosenScenario(Refutation, submitted);

    /// <inheritdoc/>
    public bool Equals(ClaimQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal override DrillProof Prove()
    {
        var actual = Drill.IsTrue switch
        {
            true => $"true: {RunGrader.FormatSearchSize(Refutation)} checked",
            false => "false: a run refutes it",
            null => $"unknown after {RunGrader.FormatSearchSize(Refutation)}",
        };
        return new DrillProof(
            Claim: Refutation.Promise.Name,
            Expected: "true or false",
            Actual: actual,
            Holds: Drill.IsTrue is not null,
            Advice: "Use smaller values or fewer adjustable settings, so that the simulator can check every case.");
    }

    private RichText DescribeCounterexample(RunId run)
    {
        var steps = RunDescriber.Describe(Refutation, run, this);
        return new RichText($"<p>The claim is false. This refutes it:</p>{steps.Html}", $"It is false: {steps.Plain}");
    }
}
