using System.Collections.Immutable;
using Interview.Simulation.Histories;

namespace Interview.Playback.Playground.Histories;

/// <summary>The operations that the page draws and plays: all of a short history, or a range of a long one.</summary>
public sealed class HistoryExcerpt
{
    private const int Size = 30;

    /// <summary>How many operations precede a contradiction that's too long for one excerpt.</summary>
    private const int LeadInCount = 10;

    /// <summary>How many operations precede a contradiction that fits in one excerpt.</summary>
    private const int ShortLeadInCount = 2;

    /// <summary>Chooses the operations.</summary>
    /// <param name="report">The history and its verdicts.</param>
    /// <param name="from">The first one's number in the order of calls, from 1; null to show what's wrong.</param>
    public HistoryExcerpt(HistoryReport report, int? from)
    {
        var history = report.History;
        var byCall = Enumerable.Range(0, history.Length).OrderBy(item => history[item].Call).ToArray();
        Excerpt = Excerpt.From(from ?? GetStart(report, byCall), Size, history.Length);
        var shown = byCall.Skip(Excerpt.First).Take(Excerpt.Count);
        if (from is null && report.Cores.FirstOrDefault() is { } core)
        {
            shown = shown.Union(core.Operations.Concat(core.Context).Take(HistoryVerdictText.MaxListed));
        }

        Indexes = [.. shown.Order()];
        Operations = [.. Indexes.Select(item => history[item])];
        Marks = HistoryMarks.Of(report, Indexes);
    }

    /// <summary>The range of operations that's shown.</summary>
    public Excerpt Excerpt { get; }

    /// <summary>The displayed operations, in input order.</summary>
    public ImmutableArray<Operation<Request, string>> Operations { get; }

    /// <summary>Whether contradictory operations from outside the range are also shown.</summary>
    public bool HasMore => Operations.Length > Excerpt.Count;

    /// <summary>Each displayed operation's index in the full history.</summary>
    internal ImmutableArray<int> Indexes { get; }

    public HistoryMarks Marks { get; }

    private static int GetStart(HistoryReport report, int[] byCall)
    {
        var core = report.Cores.FirstOrDefault();
        if (core is null)
        {
            return report.Linearizable.BlockingOperation is { } stuck
                ? 1 + Array.IndexOf(byCall, stuck) - LeadInCount
                : 1;
        }

        var last = Array.FindLastIndex(byCall, core.Operations.Contains);
        var first = Array.FindIndex(byCall, core.Operations.Contains);
        var fitsInExcerpt = last - first < Size - ShortLeadInCount;
        var startIndex = fitsInExcerpt ? first - ShortLeadInCount : last - LeadInCount;
        return startIndex + 1;
    }
}
