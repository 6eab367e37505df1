using System.Collections.Immutable;
using Interview.Questions.Stories;

namespace Interview.Playback.Drawing;

/// <summary>A scene that shows the stage actions of a story's moments. Its clock counts moments.</summary>
internal abstract record StepScene : StageScene
{
    protected StepScene(Situation situation)
    {
        Begin = -1;
        End = situation.Moments.Length - 1;
        Rows = situation.Stage;
        Steps = [.. situation.Moments.Select(moment => moment.Actions.CastArray<object>())];
    }

    public ImmutableArray<StageRow> Rows { get; }

    /// <summary>Each moment's actions, typed as objects so that derived properties are serialized.</summary>
    public ImmutableArray<ImmutableArray<object>> Steps { get; }

    /// <summary>Values that each get a color wherever they're shown.</summary>
    public IReadOnlyList<string>? Hues { get; init; }
}

/// <summary>Servers and clients, with quorums and partitions.</summary>
internal sealed record ClusterScene : StepScene
{
    public ClusterScene(Situation situation)
        : base(situation)
    {
    }

    public override string Kind => "cluster";

    /// <summary>The text of a node whose operation failed. The result shows that node in amber.</summary>
    public string? FailureText { get; init; }

    public DotTally? Tally { get; init; }

    public IReadOnlyList<TapTarget>? Targets { get; init; }

    /// <summary>
    /// A comparison chart. It's shown only with the result, because it would give away the prediction.
    /// </summary>
    public ColumnChart? ColumnChart { get; init; }

    /// <inheritdoc cref="ColumnChart"/>
    public IntervalChart? IntervalChart { get; init; }
}

/// <summary>Attempts, drawn as dots.</summary>
/// <param name="Wrong">How many of them go wrong.</param>
/// <param name="Caption">What the dots say.</param>
/// <param name="From">The moment that shows them first.</param>
internal sealed record DotTally(int Wrong, string Caption, int From)
{
    public int Count { get; init; } = 100;

    /// <summary>The index of the first attempt that goes wrong. The others follow it.</summary>
    public int FirstWrong { get; init; }

    /// <summary>Creates a tally from a failure rate, shown from the situation's deciding moment.</summary>
    public static DotTally Of(double wrong, string caption, Situation situation) =>
        new((int)Math.Round(100 * wrong), caption, situation.Deciding);
}

/// <summary>A row for each node, with a cell for each entry of a list such as <c>[1*, 2] a note</c>.</summary>
internal sealed record LogsScene : StepScene
{
    public LogsScene(Situation situation)
        : base(situation)
    {
    }

    public override string Kind => "logs";
}
