using System.Collections.Immutable;
using Interview.Simulation.Histories;
using static Interview.Playback.Playground.TryPageText;

namespace Interview.Playback.Playground.Histories;

/// <summary>The positions of a history's bars: one row per client, with time running to the right.</summary>
/// <param name="Width">The width of the drawing.</param>
/// <param name="Height">Its height.</param>
/// <param name="Rows">The clients, in the order in which they first appear.</param>
/// <param name="Bars">The operations, in the order of the history.</param>
/// <remarks>
/// Only the order of calls and returns matters, so time is stretched until every label fits its bar. Order is
/// preserved, and at equal times a call precedes a return.
/// </remarks>
public sealed record HistoryLayout(
    double Width, int Height, ImmutableArray<HistoryClientRow> Rows, ImmutableArray<OperationBar> Bars)
{
    public const int BarHeight = 28;

    private const int LineHeight = 36;
    private const int Margin = 12;
    private const int MaxLabelLength = 40;
    private const int MaxClientLength = MaxLabelLength / 2;
    private const int LabelEndPadding = 8;
    private const int MinGap = 12;
    private const int MaxGap = 64;

    /// <summary>The width available to a short history. A long one takes as much as it needs.</summary>
    private const int DefaultWidth = 560;

    /// <summary>The width of a character in the monospace font at size 12.</summary>
    private const double CharWidth = 7.3;

    /// <summary>Lays out a history; every bar has room for a mark before its words.</summary>
    public static HistoryLayout Compute(ImmutableArray<Operation<Request, string>> history)
    {
        var clients = history.Select(operation => operation.Client).Distinct(StringComparer.Ordinal).ToArray();
        var left = Margin + (clients.Max(name => Truncate(name, MaxClientLength).Length) * CharWidth) + Margin;
        var (moments, end) = ComputePositions(history, left);
        var bars = new OperationBar[history.Length];
        var rows = ImmutableArray.CreateBuilder<HistoryClientRow>();
        var top = Margin;
        foreach (var client in clients)
        {
            rows.Add(new HistoryClientRow(Truncate(client, MaxClientLength), top));
            var lineEnds = new List<double>();
            var operations =
                history.Index().Where(entry => entry.Item.Client == client).OrderBy(entry => entry.Item.Call);
            foreach (var (index, operation) in operations)
            {
                var from = moments[(operation.Call, false)];
                var to = operation.Return is { } at ? moments[(at, true)] : end;
                var y = top + (AllocateLine(lineEnds, from, to) * LineHeight);
                bars[index] = new OperationBar(index, from, to - from, y, FormatLabel(operation));
            }

            top += lineEnds.Count * LineHeight;
        }

        return new HistoryLayout(end + Margin, top, rows.ToImmutable(), [.. bars]);
    }

    /// <summary>An operation's request and response, shortened to fit its bar.</summary>
    public static string FormatLabel(Operation<Request, string> operation) => Truncate(
        operation.End switch
        {
            OperationEnd.Failed => $"{operation.Input} failed",
            OperationEnd.Returned when operation.Result != Request.Done => $"{operation.Input} → {operation.Result}",
            _ => operation.Input.ToString(),
        },
        MaxLabelLength);

    /// <summary>The position of each call and return, and where operations without a response end.</summary>
    private static (Dictionary<(long Time, bool IsReturn), double> Places, double End) ComputePositions(
        ImmutableArray<Operation<Request, string>> history, double left)
    {
        var returning =
            history.Where(operation => operation.Return is not null).ToLookup(operation => operation.Return!.Value);
        var places = new Dictionary<(long Time, bool IsReturn), double>();
        var calls = history.Select(operation => (Time: operation.Call, IsReturn: false));
        var returns = returning.Select(group => (Time: group.Key, IsReturn: true));
        var moments = calls.Concat(returns).Distinct().Order().ToArray();
        var gap = Math.Clamp(DefaultWidth / moments.Length, MinGap, MaxGap);
        var at = left - gap;
        foreach (var moment in moments)
        {
            at += gap;
            if (moment.IsReturn)
            {
                foreach (var operation in returning[moment.Time])
                {
                    at = Math.Max(at, places[(operation.Call, false)] + GetWidth(operation));
                }
            }

            places.Add(moment, at);
        }

        var unansweredEnds = history.Where(operation => operation.Return is null)
            .Select(operation => places[(operation.Call, false)] + GetWidth(operation)).DefaultIfEmpty(at);
        return (places, Math.Max(at, unansweredEnds.Max()) + Margin);
    }

    /// <summary>The first free line. A client's operations may overlap if one never got a response.</summary>
    private static int AllocateLine(List<double> lineEnds, double from, double to)
    {
        var free = lineEnds.FindIndex(until => until < from);
        if (free >= 0)
        {
            lineEnds[free] = to;
            return free;
        }

        lineEnds.Add(to);
        return lineEnds.Count - 1;
    }

    private static double GetWidth(Operation<Request, string> operation) =>
        OperationBar.TextStart + (FormatLabel(operation).Length * CharWidth) + LabelEndPadding;
}

/// <summary>The row of a client.</summary>
/// <param name="Client">Its name.</param>
/// <param name="Top">Where it begins.</param>
public sealed record HistoryClientRow(string Client, int Top);

/// <summary>The bar of an operation.</summary>
/// <param name="Operation">Its index in the history.</param>
/// <param name="X">The position of the call.</param>
/// <param name="Width">The distance from the call to the return.</param>
/// <param name="Y">The upper edge.</param>
/// <param name="Words">The bar's label.</param>
public sealed record OperationBar(int Operation, double X, double Width, int Y, string Words)
{
    /// <summary>The label's offset within the bar, after the mark.</summary>
    public const int TextStart = 30;
}
