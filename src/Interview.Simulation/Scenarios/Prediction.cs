using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>A question that asks the learner to predict a scenario's result before running it.</summary>
/// <param name="Question">The question, answerable from the settings alone.</param>
/// <param name="Fact">The name of the fact that is the answer.</param>
/// <param name="Choices">The possible answers in order, or empty if the learner types a number.</param>
public sealed record Prediction(string Question, string Fact, ImmutableArray<string> Choices);
