using System.Collections.Immutable;

namespace Interview.Simulation.Histories;

/// <summary>Reads and writes histories in a compact text format.</summary>
/// <remarks>
/// Operations are separated by line breaks or semicolons. Each has a client, call time, two dots, return time, request,
/// and result. Omit the return time if the outcome is unknown, and write <c>failed</c> instead of a result if the
/// operation had no effect. Blank lines are ignored, and <c>#</c> starts a comment.
/// <code>
/// A  0..100  write x 100
/// B 25..75   read x -> 100
/// C 30..     read x
/// D 40..50   read x failed
/// </code>
/// The answer of a request that only changes something may be left out. Requests: <c>read x</c>, <c>write x 1</c>,
/// <c>cas x 1 2</c> (from 1 to 2), <c>add x 5</c>, <c>append x 1</c>, <c>enqueue x 1</c>, <c>dequeue x</c>.
/// <c>get</c> is <c>read</c>, and <c>set</c> and <c>put</c> are <c>write</c>. Times are all whole numbers, or all ISO
/// 8601, such as <c>2026-03-01T09:30:00.250Z</c>; those become nanoseconds since 1970.
/// </remarks>
public static class HistoryText
{
    internal static readonly ImmutableArray<(string Word, Verb Verb, bool HasExpected, bool HasValue)> Verbs =
    [
        ("read", Verb.Read, false, false),
        ("write", Verb.Write, false, true),
        ("cas", Verb.CompareAndSet, true, true),
        ("add", Verb.Add, false, true),
        ("append", Verb.Append, false, true),
        ("enqueue", Verb.Enqueue, false, true),
        ("dequeue", Verb.Dequeue, false, false),
        ("get", Verb.Read, false, false),
        ("set", Verb.Write, false, true),
        ("put", Verb.Write, false, true),
    ];

    internal const string KnownVerbs = "read, write, get, set, cas, add, append, enqueue or dequeue";

    /// <summary>Parses a history from the compact text format.</summary>
    /// <param name="text">The text form.</param>
    /// <exception cref="FormatException">The text is malformed. The message gives the position.</exception>
    public static ImmutableArray<Operation<Request, string>> Read(string text) => Read(text, new HistoryTimes());

    internal static ImmutableArray<Operation<Request, string>> Read(string text, HistoryTimes times)
    {
        var cursor = new TextCursor(text);
        var operations = ImmutableArray.CreateBuilder<Operation<Request, string>>();
        while (!cursor.IsAtEnd)
        {
            cursor.TakeWhile(character => char.IsWhiteSpace(character) || character == ';');
            if (cursor.Next == '#')
            {
                cursor.TakeWhile(character => character != '\n');
            }
            else if (!cursor.IsAtEnd)
            {
                operations.Add(ReadOperation(cursor, times));
            }
        }

        return operations.ToImmutable();
    }

    /// <summary>Formats a history as text, one operation per line.</summary>
    /// <param name="history">The operations.</param>
    public static string Write(IEnumerable<Operation<Request, string>> history) =>
        string.Concat(history.Select(operation => $"{Line(operation)}\n"));

    /// <summary>Formats an operation as one line of text.</summary>
    public static string Line(Operation<Request, string> operation) => Line(operation, TimeNotation.Whole);

    internal static string Line(Operation<Request, string> operation, TimeNotation notation)
    {
        var end = operation.End switch
        {
            OperationEnd.Returned when IsPlain(operation.Input) && operation.Result == Request.Done => string.Empty,
            OperationEnd.Returned => $" -> {operation.Result}",
            OperationEnd.Failed => " failed",
            _ => string.Empty,
        };
        var returned = operation.Return is { } time ? HistoryTimes.Write(time, notation) : string.Empty;
        return $"{operation.Client} {HistoryTimes.Write(operation.Call, notation)}..{returned} {operation.Input}{end}";
    }

    /// <summary>Whether a request is an update whose result is only an acknowledgment.</summary>
    internal static bool IsPlain(Request request) =>
        request.Verb is not (Verb.Read or Verb.Dequeue or Verb.CompareAndSet);

    /// <summary>Normalizes an acknowledgment, such as Redis's OK, to the form that the models use.</summary>
    internal static string AnswerTo(Request request, string answer) =>
        IsPlain(request) && answer.Equals(Request.Done, StringComparison.OrdinalIgnoreCase) ? Request.Done : answer;

    private static long ReadTime(TextCursor cursor, HistoryTimes times, string expected)
    {
        var position = cursor.Position;
        var text = ReadTimeText(cursor, expected);
        return times.Read(text, wanted => cursor.FaultAt(position, wanted));
    }

    private static string ReadTimeText(TextCursor cursor, string expected)
    {
        var isoLength = HistoryTimes.IsoLength(cursor.Rest);
        if (isoLength > 0)
        {
            return cursor.Take(isoLength);
        }

        var position = cursor.Position;
        var number = cursor.ReadInteger(expected);
        var looksLikeDateOrTime = cursor.Next is '-' or ':' or '/';
        if (looksLikeDateOrTime)
        {
            throw cursor.FaultAt(position, HistoryTimes.Expected);
        }

        return HistoryTimes.Write(number, TimeNotation.Whole);
    }

    private static Operation<Request, string> ReadOperation(TextCursor cursor, HistoryTimes times)
    {
        var client = cursor.ReadWord("a client");
        cursor.SkipBlanks();
        var call = ReadTime(cursor, times, "the call time");
        if (!cursor.TryTake(".."))
        {
            throw cursor.Fault("two dots");
        }

        var position = cursor.Position;
        var hasEnd = char.IsAsciiDigit(cursor.Next) || cursor.Next == '-';
        long? end = hasEnd ? ReadTime(cursor, times, "the return time") : null;
        if (end < call)
        {
            throw cursor.FaultAt(position, "a return time no earlier than the call");
        }

        var request = ReadRequest(cursor);
        var answer = ReadAnswer(cursor, request, end);
        return (end, answer) switch
        {
            (null, _) => Operation.Unknown<Request, string>(client, call, request),
            (_, null) => Operation.Failed<Request, string>(client, call, end.Value, request),
            _ => Operation.Returned(client, call, end.Value, request, answer),
        };
    }

    private static Request ReadRequest(TextCursor cursor)
    {
        cursor.SkipBlanks();
        var position = cursor.Position;
        var word = cursor.ReadWord("a request");
        foreach (var (known, verb, hasExpected, hasValue) in Verbs)
        {
            if (string.Equals(word, known, StringComparison.OrdinalIgnoreCase))
            {
                var key = cursor.ReadWord("the name of an object");
                var expected = hasExpected ? cursor.ReadWord("the expected value") : string.Empty;
                var value = hasValue ? cursor.ReadWord("a value") : string.Empty;
                return new Request(verb, key, value, expected);
            }
        }

        throw cursor.FaultAt(position, KnownVerbs);
    }

    /// <summary>The answer; null if the operation failed or its outcome is unknown.</summary>
    private static string? ReadAnswer(TextCursor cursor, Request request, long? end)
    {
        cursor.SkipBlanks();
        var isAtOperationEnd = cursor.IsAtEnd || cursor.Next is '\n' or ';' or '#';
        if (end is null)
        {
            if (isAtOperationEnd)
            {
                return null;
            }

            throw cursor.Fault("no answer, since there is no return time");
        }

        if (isAtOperationEnd && IsPlain(request))
        {
            return Request.Done;
        }

        if (cursor.TryTake("failed"))
        {
            return null;
        }

        // Word processors replace "->" with an arrow character.
        if (!cursor.TryTake("->") && !cursor.TryTake('→'))
        {
            throw cursor.Fault("-> and an answer, or failed");
        }

        cursor.SkipBlanks();
        var answer = cursor.TakeWhile(character => character is not ('\n' or ';' or '#')).TrimEnd();
        if (answer.Length == 0)
        {
            throw cursor.Fault("an answer");
        }

        return AnswerTo(request, answer);
    }
}
