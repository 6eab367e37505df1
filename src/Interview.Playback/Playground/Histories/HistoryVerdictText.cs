using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Sessions;

namespace Interview.Playback.Playground.Histories;

/// <summary>Display text for a history's verdicts.</summary>
public static class HistoryVerdictText
{
    /// <summary>The maximum number of operations or objects in a list.</summary>
    public const int MaxListed = 20;

    private const int MaxShortTimestampLength = 8;

    /// <summary>The verdict in a word or two.</summary>
    public static string FormatVerdict(Outcome outcome) => outcome switch
    {
        Outcome.Legal => "yes",
        Outcome.Illegal => "no",
        _ => "unknown",
    };

    /// <summary>The kind of callout that fits a verdict.</summary>
    public static string GetCalloutKind(Outcome outcome) => outcome switch
    {
        Outcome.Legal => "right",
        Outcome.Illegal => "wrong",
        _ => "warning",
    };

    /// <summary>The overall verdict, as a heading.</summary>
    public static string GetHeadline(Outcome outcome) => outcome switch
    {
        Outcome.Legal => "Linearizable",
        Outcome.Illegal => "Not linearizable",
        _ => "Linearizability unknown",
    };

    /// <summary>Explains the overall verdict.</summary>
    public static string ExplainVerdict(HistoryReport report) => report.Linearizable.Outcome switch
    {
        Outcome.Legal => "Each operation could have taken effect at one moment between its call and its return: the "
            + "numbers are an order that explains every result.",
        Outcome.Illegal => ExplainNotLinearizable(report),
        _ => DescribeInconclusive(report.Linearizable),
    };

    /// <summary>Says that a search ended without a verdict.</summary>
    public static string DescribeInconclusive(ConsistencyResult result) => result.States > 0
        ? string.Create(CultureInfo.InvariantCulture, $"The search ended after {result.States:N0} states, undecided.")
        : "The search ran out of time without a verdict.";

    /// <summary>Explains the figure's symbols. Null if it has none.</summary>
    public static string? GetLegend(HistoryReport report)
    {
        var cores = report.Cores.ToArray();
        if (cores.Length == 0)
        {
            return null;
        }

        const string Legend = "! marks the operations that contradict each other";
        var hasContext = Array.Exists(cores, core => !core.Context.IsEmpty);
        return hasContext ? $"{Legend}, + marks where a value that they saw comes from." : $"{Legend}.";
    }

    /// <summary>Explains how to read the operations of a core.</summary>
    public static string ExplainCore(IllegalCore core)
    {
        var count = core.Operations.Length;
        if (count == 1)
        {
            return "No order explains this result:";
        }

        return core.IsMinimal
            ? $"These {count} operations contradict each other. Remove any one, and the rest is consistent:"
            : $"These {count} operations contradict each other. Fewer might be enough:";
    }

    /// <summary>An operation on one line: client, request, and start and end times.</summary>
    public static string FormatOperation(Operation<Request, string> operation) =>
        FormatWithTimes(operation, time => time.ToString(CultureInfo.InvariantCulture));

    /// <summary>An operation with its times as written in the history, so it can be found there.</summary>
    public static string FormatWithSourceTimes(HistoryFile file, Operation<Request, string> operation) =>
        FormatWithTimes(operation, file.GetTime);

    /// <summary>An operation on one line, omitting long timestamps.</summary>
    internal static string FormatShort(HistoryFile file, Operation<Request, string> operation) =>
        file.GetTime(operation.Call).Length > MaxShortTimestampLength
            ? $"{TryPageText.Truncate(operation.Client, 20)}: {HistoryLayout.FormatLabel(operation)}"
            : FormatOperation(operation);

    /// <summary>The suffix for a truncated list.</summary>
    public static string FormatOverflow(int count) =>
        count > MaxListed ? $", and {TryPageText.FormatNumber(count - MaxListed)} more" : "";

    /// <summary>An operation's response, for the table.</summary>
    public static string FormatResponse(Operation<Request, string> operation) => operation.End switch
    {
        OperationEnd.Returned => operation.Result!,
        OperationEnd.Failed => "failed",
        _ => "none",
    };

    /// <summary>What an operation is marked as.</summary>
    public static string DescribeMark(HistoryMark? mark) => mark?.Kind switch
    {
        "order" => mark.Sign,
        "core" => "contradicts",
        "context" => "explains a read",
        _ => "",
    };

    /// <summary>Why a history is or is not sequentially consistent.</summary>
    public static string ExplainSequential(HistoryReport report) => report.Sequential.Outcome switch
    {
        Outcome.Legal when report.Linearizable.Outcome == Outcome.Legal =>
            "Every linearizable history is sequentially consistent.",
        Outcome.Legal when report.Sequential.Order.Length > MaxListed =>
            "One order preserves each client's order and explains every result, but doesn't respect real time.",
        Outcome.Legal =>
            "One order preserves each client's order and explains every result, but doesn't respect real time: "
            + FormatSequence(report, report.Sequential.Order),
        Outcome.Illegal => ExplainNotSequential(report),
        _ => DescribeInconclusive(report.Sequential),
    };

    /// <summary>The name of a session guarantee and what it requires.</summary>
    public static (string Name, string Asks) Describe(SessionGuarantee guarantee) => guarantee switch
    {
        SessionGuarantee.ReadYourWrites => ("Read your writes", "A read sees all of its client's earlier writes."),
        SessionGuarantee.MonotonicReads =>
            ("Monotonic reads", "A read sees everything its client's earlier reads saw."),
        SessionGuarantee.MonotonicWrites => ("Monotonic writes", "A client's writes take effect in order."),
        _ => ("Writes follow reads", "A write takes effect after the writes that its client had read."),
    };

    private static string ExplainNotLinearizable(HistoryReport report)
    {
        var text = "No order of the operations respects real time and explains every result.";
        if (!report.Cores.Any() && report.Linearizable.BlockingOperation is { } stuck)
        {
            text += $" The longest order gets stuck at {FormatWithSourceTimes(report.File, report.History[stuck])}.";
        }

        return text;
    }

    private static string ExplainNotSequential(HistoryReport report)
    {
        var text = "No order that preserves each client's order explains every result.";
        if (report.Sequential.Core is { } core)
        {
            text += $" These can't all hold: {FormatSequence(report, core.Operations)}";
        }

        return text;
    }

    private static string FormatWithTimes(Operation<Request, string> operation, Func<long, string> formatTime)
    {
        var start = formatTime(operation.Call);
        var times = operation.Return is { } end ? $"{start} to {formatTime(end)}" : $"{start}, never answered";
        return $"{TryPageText.Truncate(operation.Client, 40)}: {HistoryLayout.FormatLabel(operation)} ({times})";
    }

    private static string FormatSequence(HistoryReport report, ImmutableArray<int> operations)
    {
        var labels = operations.Take(MaxListed)
            .Select(item => report.History[item])
            .Select(operation =>
                $"{TryPageText.Truncate(operation.Client, 40)} {HistoryLayout.FormatLabel(operation)}");
        return $"{string.Join("; ", labels)}{FormatOverflow(operations.Length)}.";
    }
}
