using System.Collections.Immutable;
using Interview.Mocks.Designs;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Solo;

/// <summary>The candidate's drawing, and its runs.</summary>
internal sealed class DesignStep(StepState state)
{
    public ImmutableArray<DesignRan> Runs { get; } = [.. state.Events.OfType<DesignRan>()];

    /// <summary>The saved whiteboard. A redo comes after the end, so it doesn't change the report.</summary>
    public DocumentText Board
    {
        get
        {
            var board = state.Round.GetDocument(MockDocument.Board);
            return state.IsRedo ? board with { Text = board.LateText ?? board.Text } : board;
        }
    }

    /// <summary>The whiteboard, with the answer to the task's question and any corrections.</summary>
    public string Drawing => field ??= Runs.Select(run => run.Fields)
        .Aggregate(Board.Text, DrawingFields.Apply);

    public bool ShowsRun => state.IsReadOnly ? !Runs.IsEmpty : state.Events is [.., DesignRan];

    /// <summary>
    /// The run that counts: the first design that could be judged, as it's read after any corrections.
    /// </summary>
    public DesignRan? FirstTry => Runs.GroupBy(run => run.Hash, StringComparer.Ordinal)
        .Select(runs => runs.Last())
        .FirstOrDefault(run => run.Outcome != DrawingOutcome.Unread);

    public DrawingRun Run(params ImmutableArray<KeyValuePair<string, string>> fields) =>
        DrawingRun.Create(state.Round.Bank, state.Round.Mock, DrawingFields.Apply(Drawing, fields));
}
