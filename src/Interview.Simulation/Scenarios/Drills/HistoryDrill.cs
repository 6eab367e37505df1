using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in classifying a history. A consistency checker computes the correct answer.</summary>
public closed class HistoryDrill
{
    private readonly Lazy<HistoryFinding> _finding;

    private protected HistoryDrill()
    {
        _finding = new Lazy<HistoryFinding>(Check);
    }

    /// <summary>The answer choices, in display order.</summary>
    public abstract ImmutableArray<HistoryWord> Words { get; }

    /// <summary>The checker's classification of the history, computed on first access.</summary>
    public HistoryFinding Finding => _finding.Value;

    private protected abstract HistoryFinding Check();
}

/// <summary>An answer choice that classifies a history, such as "write skew".</summary>
/// <param name="Name">The name in responses, such as <c>write-skew</c>.</param>
/// <param name="Label">The display text.</param>
public sealed record HistoryWord(string Name, string Label);

/// <summary>A checker's classification of a history, with its explanation.</summary>
/// <param name="Right">The names of the correct choices, best first, or empty if the checker's budget ran out.</param>
/// <param name="Reasons">
/// Sentences that give the evidence: a valid order, the contradicting operations, or a cycle.
/// </param>
public sealed record HistoryFinding(ImmutableArray<string> Right, ImmutableArray<string> Reasons);
