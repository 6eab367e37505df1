using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Playback.Search;

/// <summary>The display form of a search or count result.</summary>
/// <param name="Kind">How to show it: right, wrong, warning or remark.</param>
/// <param name="Verdict">The verdict in a word or two.</param>
/// <param name="Text">The justification, in one or two sentences.</param>
public sealed record SearchAnswer(string Kind, string Verdict, string Text)
{
    /// <summary>The run found, as choices to replay; null where there is none.</summary>
    public ImmutableArray<ushort>? Choices { get; init; }

    /// <summary>The numbers of runs; null unless all were counted.</summary>
    public RunTotals? Totals { get; init; }
}
