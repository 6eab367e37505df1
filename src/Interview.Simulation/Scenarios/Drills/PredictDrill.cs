using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in predicting a value that a scenario computes from given settings.</summary>
public sealed class PredictDrill
{
    // The facts of a run are the same for every seed.
    private const ulong Seed = 1;

    private readonly Lazy<Fact> _answer;

    /// <summary>Initializes a drill that asks for one of a scenario's facts.</summary>
    /// <param name="fact">The name of the fact to predict.</param>
    /// <exception cref="ArgumentException">The scenario has no such fact.</exception>
    public PredictDrill(IScenario scenario, Settings settings, string fact)
    {
        Asked = scenario.Facts.FirstOrDefault(known => string.Equals(known.Name, fact, StringComparison.Ordinal))
            ?? throw new ArgumentException($"{scenario.Id} does not compute \"{fact}\".", nameof(fact));
        Scenario = scenario;
        Settings = settings;
        var prediction = scenario.Predictions.FirstOrDefault(
            known => string.Equals(known.Fact, fact, StringComparison.Ordinal));
        Choices = prediction?.Choices ?? [];
        _answer = new Lazy<Fact>(() => Scenario.Run(Settings, Seed).Find(fact)!);
    }

    /// <summary>The scenario that the drill uses.</summary>
    public IScenario Scenario { get; }

    /// <summary>The settings that the prediction applies to.</summary>
    public Settings Settings { get; }

    /// <summary>The definition of the fact to predict.</summary>
    public FactDefinition Asked { get; }

    /// <summary>The possible answers if the scenario lists them, or empty if the learner types the answer.</summary>
    public ImmutableArray<string> Choices { get; }

    /// <summary>The correct answer, computed on first access.</summary>
    public Fact Answer => _answer.Value;

    /// <summary>Determines whether the learner's answer matches the fact's value.</summary>
    /// <param name="said">The learner's answer. See <see cref="FactValue.IsMatchedBy"/>.</param>
    public bool IsRight(string said) => Answer.Value.IsMatchedBy(said);
}
