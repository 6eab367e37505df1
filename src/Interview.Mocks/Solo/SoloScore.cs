using System.Collections.Immutable;
using Interview.Mocks.Designs;

namespace Interview.Mocks.Solo;

/// <summary>
/// The first tries of a round or a part of it: each estimate, each prediction, and each fix. Whatever was
/// skipped or not reached is missed.
/// </summary>
internal sealed class SoloScore(IEnumerable<StepState> steps)
{
    /// <summary>Whether each was right. Null is an unreadable drawing, which is no miss, but earns nothing.</summary>
    public ImmutableArray<bool?> Results { get; } = [.. steps.SelectMany(ListResults)];

    public int Total => Results.Length;

    public int Right => Results.Count(result => result == true);

    public int Missed => Results.Count(result => result == false);

    public IEnumerable<StepState> MissedSteps => steps.Where(state => ListResults(state).Contains(false));

    /// <summary>Scores only the steps that have had their first try, for a round that's still running.</summary>
    public static SoloScore OfAnswered(SoloRound solo) => new(solo.Steps.Where(state =>
        state.IsFinished || state.Events.Any(entry => entry is OptionChosen or EstimatesChecked or AnswerRevealed)));

    private static IEnumerable<bool?> ListResults(StepState state) => state.Step.Kind switch
    {
        StepKind.Estimate => new EstimateStep(state).Rows.Select(row => (bool?)row.Given.IsRight),
        StepKind.Design when !state.Solo.Plan.HasDefend => [GradeDesign(new DesignStep(state))],
        StepKind.Prediction or StepKind.Fix => [new DrillStep(state).IsRightOnFirstTry],
        _ => [],
    };

    /// <summary>A round from data format 7 keeps the point that it gave for the load run.</summary>
    private static bool? GradeDesign(DesignStep design) =>
        design is { Runs.IsEmpty: false, FirstTry: null } ? null : design.FirstTry?.Outcome == DrawingOutcome.Fits;
}
