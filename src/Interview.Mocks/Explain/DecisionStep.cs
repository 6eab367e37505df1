using System.Collections.Immutable;
using Interview.Mocks.Solo;
using Interview.Questions.Situations;

namespace Interview.Mocks.Explain;

/// <summary>A decision of a take, and what has happened in it.</summary>
/// <param name="Id">Its name in events.</param>
public sealed record DecisionStep(string Id, DecisionPrompt Prompt, ImmutableArray<StepEvent> Events, int MaxTries)
{
    /// <summary>The learner's own decisions, oldest first.</summary>
    public ImmutableArray<Decision> Tries =>
        [.. Events.OfType<DecisionCommitted>().Select(entry => entry.Decision)];

    /// <summary>The decision that holds, if the learner asked to see it.</summary>
    public Decision? Solution => Events.OfType<SolutionShown>().FirstOrDefault()?.Decision;

    /// <summary>The decision whose run is on the screen, or null before there is one.</summary>
    public Decision? Shown => Solution ?? Tries.LastOrDefault();

    /// <summary>Whether one of the learner's own decisions held.</summary>
    public bool Holds => Tries.Any(decision => decision.Holds);

    /// <summary>Whether something that holds is on the screen, so that only moving on is left.</summary>
    public bool IsOver => Shown is { Holds: true };

    public bool CanCommit => !IsOver && Tries.Length < MaxTries;

    /// <summary>The decision that counts has to be made before its solution is shown.</summary>
    public bool CanReveal => !IsOver && (Tries.Length > 0 || Id != Take.FirstStep);

    public bool IsFinished => Events.OfType<StepFinished>().Any();
}
