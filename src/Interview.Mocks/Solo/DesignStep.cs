using System.Collections.Immutable;
using Interview.Mocks.Designs;

namespace Interview.Mocks.Solo;

/// <summary>The candidate's drawing, and its runs.</summary>
public sealed class DesignStep(StepState state)
{
    public ImmutableArray<DesignRan> Runs { get; } = [.. state.Events.OfType<DesignRan>()];

    /// <summary>The whiteboard, with the answer to the task's question and any corrections.</summary>
    public string Drawing => field ??= Runs.Select(run => run.Fields)
        .Aggregate(state.Board.Text, DrawingFields.Apply);

    public bool ShowsRun => state.IsReadOnly ? !Runs.IsEmpty : state.Events is [.., DesignRan];

    /// <summary>The first design that could be judged.</summary>
    public DesignRan? FirstTry => Designs.FirstOrDefault(run => run.Outcome != DrawingOutcome.Unread);

    /// <summary>The first design that failed, whatever was drawn later.</summary>
    public DesignRan? Failure => Designs.FirstOrDefault(run => run.Outcome == DrawingOutcome.Fails);

    /// <summary>Each design's last run, which has any corrections to how it's read.</summary>
    private IEnumerable<DesignRan> Designs =>
        Runs.GroupBy(run => run.Hash, StringComparer.Ordinal).Select(runs => runs.Last());

    public DrawingRun Run(params ImmutableArray<KeyValuePair<string, string>> fields) =>
        DrawingRun.Create(state.MockState.Bank, state.MockState.Mock, DrawingFields.Apply(Drawing, fields));
}
