using System.Collections.Immutable;
using Interview.Simulation.Histories;

namespace Interview.Playback.Playground.Histories;

/// <summary>The phone-width layout of contradictory operations, with one row each on a shared time axis.</summary>
/// <param name="Rows">The operations in the order of their calls.</param>
/// <remarks>Only the order of calls and returns matters, so they're evenly spaced.</remarks>
public sealed record ContradictionLayout(ImmutableArray<ContradictionRow> Rows)
{
    public const int Width = 350;
    public const int BarHeight = 10;

    private const int RowHeight = 42;
    private const int LabelHeight = 18;
    private const int MaxLabelLength = 46;

    /// <summary>Where the axis is drawn.</summary>
    public int AxisY => Rows.Length * RowHeight;

    /// <summary>Lays out the operations of a core, and those that explain a value in it.</summary>
    public static ContradictionLayout Compute(HistoryFile file, IllegalCore core)
    {
        var history = file.Operations;
        var shown = core.Operations.Concat(core.Context)
            .Take(HistoryVerdictText.MaxListed)
            .OrderBy(item => history[item].Call)
            .ToArray();
        var calls = shown.Select(item => (Time: history[item].Call, IsReturn: false));
        var returns = shown.Where(item => history[item].Return is not null)
            .Select(item => (Time: history[item].Return!.Value, IsReturn: true));
        var moments = calls.Concat(returns).Distinct().Order().ToArray();
        var gap = (double)Width / moments.Length;
        var rows = shown.Select((operationIndex, row) =>
        {
            var operation = history[operationIndex];
            return new ContradictionRow(
                TryPageText.Truncate(HistoryVerdictText.FormatShort(file, operation), MaxLabelLength),
                IsCore: core.Operations.Contains(operationIndex),
                From: Array.IndexOf(moments, (operation.Call, false)) * gap,
                To: operation.Return is { } end ? Array.IndexOf(moments, (end, true)) * gap : Width,
                Y: (row * RowHeight) + LabelHeight);
        });
        return new ContradictionLayout([.. rows]);
    }
}

/// <summary>An operation in the picture.</summary>
/// <param name="Words">The label with the client, operation, and times.</param>
/// <param name="IsCore">Whether it contradicts the others; if not, it explains a value that they saw.</param>
/// <param name="From">Where its bar begins.</param>
/// <param name="To">Where it ends.</param>
/// <param name="Y">The upper edge of the bar.</param>
public sealed record ContradictionRow(string Words, bool IsCore, double From, double To, int Y);
