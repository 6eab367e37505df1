using System.Diagnostics.CodeAnalysis;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Formulas;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Schedule;

/// <summary>A drill to violate an invariant. Any run that the simulator confirms scores 1.</summary>
/// <remarks>The canonical response is the text of the run's link.</remarks>
public sealed record ScheduleQuestion : DrillQuestion
{
    [SetsRequiredMembers]
    internal ScheduleQuestion(QuestionHead head, int line, BreakDrill drill)
        : base(head, line)
    {
        Drill = drill;
    }

    /// <inheritdoc/>
    public override string Kind => ScheduleKind.KindName;

    /// <inheritdoc/>
    public override string Sort => "Break it";

    /// <summary>The drill that defines the invariant to violate and checks submitted runs.</summary>
    public BreakDrill Drill { get; }

    /// <inheritdoc/>
    public override RichText RightAnswer => Drill.Search.Run is { } run
        ? RunDescriber.Describe(Drill, run, this)
        : RichText.Of("None is known.");

    public override bool IsFix => Drill is SettingsDrill;

    /// <inheritdoc/>
    public override void Prepare() => RunGrader.Prepare(Drill);

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted) => RunResponse.Read(Drill, submitted);

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response) => RunGrader.GradeRun(Drill, RunResponse.Run(response), Phrases);

    /// <inheritdoc/>
    public override RichText Describe(string response) =>
        RunDescriber.Describe(Drill, RunResponse.Run(response), this);

    /// <inheritdoc/>
    public override bool IsAnsweredWithSteps => Drill is RunDrill;

    /// <inheritdoc/>
    public override string? FindChosenScenario(string submitted) => RunResponse.FindChosenScenario(Drill, submitted);

    /// <inheritdoc/>
    public bool Equals(ScheduleQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal override DrillProof Prove()
    {
        var search = Drill.Search;
        var searchSize = RunGrader.FormatSearchSize(Drill);
        var actual = (search.CanBreak, search.Least) switch
        {
            (true, 0) => "it's already true at the start",
            (true, { } min) when Drill is RunDrill => $"it takes {ProseNumber.Count(min, "step")}",
            (true, { } min) => $"it takes {ProseNumber.Count(min, "change")}",
            (true, _) => "a run of the scenario reaches the goal",
            (false, _) => $"no run reaches the goal: {searchSize} checked",
            _ => $"unknown after {searchSize}",
        };
        return new DrillProof(
            Claim: Drill.Promise.Name,
            Expected: "a run that reaches the goal",
            Actual: actual,
            Holds: search is { CanBreak: true, Least: not 0 },
            Advice: "Change the scenario's settings, or allow more, so that the simulator finds a run.");
    }
}
