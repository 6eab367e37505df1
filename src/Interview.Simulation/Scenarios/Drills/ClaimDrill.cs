namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in which the learner accepts a claimed guarantee or submits a counterexample.</summary>
/// <param name="refutation">
/// The drill that grades a counterexample, which is a run of the model or a choice of settings.
/// </param>
public sealed class ClaimDrill(BreakDrill refutation)
{
    /// <summary>The drill that grades a counterexample, which is a run of the model or a choice of settings.</summary>
    public BreakDrill Refutation { get; } = refutation;

    /// <summary>
    /// Whether the guarantee holds in every run within the limits, or null if the search budget ran out.
    /// </summary>
    public bool? IsTrue => !Refutation.Search.CanBreak;
}
