using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Simulation.Histories.Cores;
using Interview.Simulation.Histories.Formats;
using Interview.Simulation.Histories.Models;

namespace Interview.Simulation.Histories;

/// <summary>A history parsed from any supported format, with its object type and initial value.</summary>
/// <param name="Operations">The operations.</param>
/// <param name="Kind">The data type of the objects in a history.</param>
/// <param name="Initial">The value of a register before its first write.</param>
/// <remarks>
/// The supported formats are the JSON lines of <see cref="HistoryJson"/>, the short form of <see cref="HistoryText"/>,
/// and the histories of Jepsen, Knossos, Maelstrom, and Porcupine's tests: EDN maps such as <c>{:process 0, :type
/// :invoke, :f :read, :value nil}</c>, their JSON equivalent, or log lines such as <c>INFO jepsen.util - 0 :invoke
/// :read nil</c>.
/// </remarks>
public sealed partial record HistoryFile(
    ImmutableArray<Operation<Request, string>> Operations, ObjectKind Kind, string Initial)
{
    /// <summary>How stores answer a read of a key that isn't there.</summary>
    private static readonly ImmutableArray<string> Absent = ["null", "nil", "(nil)", "None"];

    private TimeNotation Notation { get; init; }

    /// <summary>The format's term for a numbered client.</summary>
    public string ClientWord { get; private init; } = "client";

    /// <summary>Parses a history, detecting its format.</summary>
    /// <param name="text">The whole text.</param>
    /// <param name="initial">
    /// A register's initial value, or null for the default: <c>nil</c> in Jepsen formats and <c>0</c> in others. If a
    /// <c>get</c> returns a <c>null</c> or <c>nil</c> that was never written, that becomes the default.
    /// </param>
    /// <exception cref="FormatException">The text is malformed or cannot be checked; the message says why.</exception>
    public static HistoryFile Read(string text, string? initial = null)
    {
        text = text.TrimStart('\uFEFF').ReplaceLineEndings("\n");
        if (JepsenJson.IsMatch(text))
        {
            text = JepsenJson.ToEdn(text);
        }

        var isEdn = EventText.IsEdn(text);
        if (isEdn || EventText.IsLog(text))
        {
            var events = new EventText(text);
            var pairs = new EventPairs(events, isEdn ? events.ReadMaps() : events.ReadLines());
            var operations = pairs.Read();
            var file = pairs.HasTexts ? OfTexts(operations) : Of(operations, initial ?? "nil");
            return file with { ClientWord = "process" };
        }

        var times = new HistoryTimes();
        var lines = Lines(text, times);
        try
        {
            var defaultInitial = GetKeywordRegex().IsMatch(text) ? GetInitial(lines) : "0";
            return Of(lines, initial ?? defaultInitial) with { Notation = times.Notation };
        }
        catch (FormatException error)
        {
            throw new FormatException($"Line {FindInvalidLine(text.Split('\n'))}: {error.Message}", error);
        }
    }

    /// <summary>Checks whether the history is linearizable. See <see cref="Consistency"/>.</summary>
    /// <param name="maxStates">The maximum states to explore, across all objects.</param>
    /// <param name="cancel">Ends the check with an <see cref="OperationCanceledException"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The state limit is less than 1.</exception>
    public ConsistencyResult Linearizable(
        long maxStates = Consistency.DefaultMaxStates, CancellationToken cancel = default)
    {
        return Kind switch
        {
            ObjectKind.Counter => Check(new CounterModel(), maxStates, cancel),
            ObjectKind.List => Check(new ListModel(), maxStates, cancel),
            ObjectKind.Queue => Check(new QueueModel(), maxStates, cancel),
            ObjectKind.Text => Check(new TextModel(), maxStates, cancel),
            _ => Check(new RegisterModel(Initial), maxStates, cancel),
        };
    }

    /// <summary>Explains in one sentence why the given operations contradict each other.</summary>
    /// <param name="core">The conflicting operations from a check of this history.</param>
    public string Explain(IllegalCore core) => new Contradiction(this, core).Explain();

    /// <summary>
    /// Formats a time in this history's notation: an integer, or ISO 8601 (in UTC if the input had offsets).
    /// </summary>
    /// <param name="time">An operation's call or return time.</param>
    public string GetTime(long time) => HistoryTimes.Write(time, Notation);

    /// <summary>Formats an operation as one line of text, in this history's time notation.</summary>
    /// <param name="operation">One of its operations.</param>
    public string LineOf(Operation<Request, string> operation) => HistoryText.Line(operation, Notation);

    private static ImmutableArray<Operation<Request, string>> Lines(string text, HistoryTimes times) =>
        text.TrimStart() is ['{' or '[', ..] ? HistoryJson.Read(text, times) : HistoryText.Read(text, times);

    [GeneratedRegex(@"\bget\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, matchTimeoutMilliseconds: -1)]
    private static partial Regex GetKeywordRegex();

    /// <summary>Infers the initial value from reads of unwritten values, preferring 0.</summary>
    private static string GetInitial(ImmutableArray<Operation<Request, string>> operations) =>
        Absent.Insert(0, "0").FirstOrDefault(value => IsReadButNeverWritten(operations, value), "0");

    private static bool IsReadButNeverWritten(ImmutableArray<Operation<Request, string>> operations, string value)
    {
        var isRead = operations.Any(operation => operation.Input.Verb == Verb.Read && operation.Result == value);
        return isRead && !operations.Any(operation => operation.Input.Value == value);
    }

    /// <summary>Returns the one-based number of the first line that makes the history invalid.</summary>
    private static int FindInvalidLine(string[] lines)
    {
        var low = 1;
        var high = lines.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (IsInvalid(string.Join('\n', lines[..middle])))
            {
                high = middle;
            }
            else
            {
                low = middle + 1;
            }
        }

        return low;
    }

    private static bool IsInvalid(string text)
    {
        try
        {
            _ = Of(Lines(text, new HistoryTimes()), string.Empty);
            return false;
        }
        catch (FormatException)
        {
            return true;
        }
    }

    private static HistoryFile OfTexts(ImmutableArray<Operation<Request, string>> operations)
    {
        var unsupported = operations.FirstOrDefault(
            operation => operation.Input.Verb is not (Verb.Read or Verb.Write or Verb.Append));
        if (unsupported is not null)
        {
            throw new FormatException($"A string supports read, write, and append, but not “{unsupported.Input}”.");
        }

        return new HistoryFile(operations, ObjectKind.Text, string.Empty);
    }

    private static HistoryFile Of(ImmutableArray<Operation<Request, string>> operations, string initial)
    {
        var kind = ObjectKinds.Of(operations);
        var unsupported = operations.FirstOrDefault(
            operation => operation.Input.Verb == Verb.Add && !IsWholeNumber(operation.Input.Value));
        if (unsupported is not null)
        {
            throw new FormatException(
                $"A counter can only add whole numbers, but the history has “{unsupported.Input}”.");
        }

        return new HistoryFile(operations, kind, initial);
    }

    private static bool IsWholeNumber(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _);

    private ConsistencyResult Check<TState>(
        ISequentialModel<TState, Request, string> model, long maxStates, CancellationToken cancel)
        where TState : IEquatable<TState> =>
        Consistency.Linearizable(model, Operations, request => request.Key, maxStates, cancel);
}
