using System.Globalization;
using Interview.Judge.Reading;
using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>Creates judgments with their explanatory messages.</summary>
internal static class Judgments
{
    private const int MaxLength = 500;

    /// <summary>With more threads than this, the message names them as a cause of the number of states.</summary>
    private const int MaxUnmentionedThreads = 4;

    public static Judgment Refused(RefusedException refusal, Place? place) =>
        new(Verdict.Refused, place is null ? refusal.Message : $"{Capitalize(FormatLine(place))}: {refusal.Message}")
        {
            Place = place,
            IsUnsupported = refusal is UnsupportedException,
        };

    public static Judgment OverLimit(string what, Place? place) =>
        new(Verdict.Unknown, $"{(place is null ? "The code" : Capitalize(FormatLine(place)))} {what}.")
        {
            Place = place,
        };

    public static Judgment OutOfBudget(
        BreadthFirstSearch search, Place? place, bool readsClock, Func<string?> findGrowingName)
    {
        var states = search.Graph.Count;
        var limitMessage = string.Create(
            CultureInfo.InvariantCulture,
            $"The judge reached its limit on {search.ReachedLimit} after {states:N0} states. None of them failed.");

        if (readsClock)
        {
            return new(
                Verdict.Unknown, $"{limitMessage} Your code reads the system clock, so a loop never repeats a state.");
        }

        // A search that has hardly branched has followed one thread all along.
        var depth = search.Graph.GetPath(states - 1).Count;
        if (states < 2 * depth && place is not null)
        {
            var question = $"Does the loop around {FormatLine(place)} ever end?";
            return new(Verdict.Unknown, $"{limitMessage} {question}") { Place = place };
        }

        var message = limitMessage;
        if (findGrowingName() is { } name)
        {
            message += $" `{name}` keeps growing, so states never repeat.";
        }

        if (search.MaxThreads > MaxUnmentionedThreads)
        {
            message +=
                $" With {search.MaxThreads} threads at once, each access to shared data multiplies the states, too.";
        }

        return new(Verdict.Unknown, message);
    }

    /// <summary>Combines the judgment of code that holds with sorted sets with its judgment in another order.</summary>
    public static Judgment CombineSetOrders(Judgment sorted, Judgment newestFirst) => newestFirst.Verdict switch
    {
        Verdict.Holds => sorted with { States = sorted.States + newestFirst.States },
        Verdict.Refused => newestFirst,
        Verdict.Unknown => newestFirst with { Advice = "Your code holds with sorted sets. We also try another order." },
        _ => newestFirst with
        {
            Advice = "Your code depends on the order of a set, which Python doesn't promise. It fails if the newest "
                + "item comes first. Sort the items, or keep them in a list.",
        },
    };

    public static Judgment Broken(PythonError failure) =>
        new(Verdict.Broken, DescribeFailure(failure)) { Place = failure.Place };

    /// <summary>Creates the judgment for a stuck run, describing what each thread is doing.</summary>
    public static Judgment Stuck(string explanation, List<(string Name, ThreadStanding Standing)> threads)
    {
        // Omit the check's own thread, which is obviously waiting for the others.
        var inCode = threads.FindAll(thread => thread.Standing.Place?.Source == Source.Code);
        var described = inCode.Count > 0 ? inCode : threads;
        var sentences = described
            .GroupBy(thread => thread.Standing, thread => thread.Name)
            .Select(names => DescribeStuck(names.Key, [.. names]));
        var place = inCode.Count == 1 ? inCode[0].Standing.Place : null;
        return new(Verdict.Stuck, string.Join(' ', sentences.Prepend(explanation)).TrimStart()) { Place = place };
    }

    public static string Capitalize(string text) =>
        text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    private static string DescribeFailure(PythonError failure)
    {
        var text = failure.Message.Length > MaxLength ? failure.Message[..MaxLength] + "…" : failure.Message;
        var where = failure.Place is null ? "" : $" on {FormatLine(failure.Place)}";
        var isAssert = failure.Error.Length == 0;
        if (isAssert)
        {
            return text.Length > 0 ? text : $"The `assert`{where} fails.";
        }

        return text.Length > 0 ? $"`{failure.Error}`{where}: {text}" : $"`{failure.Error}`{where}.";
    }

    private static string DescribeStuck(ThreadStanding standing, List<string> names)
    {
        var subject = names.Count > 2 ? $"{names[0]} and {names.Count - 1} other threads" : string.Join(" and ", names);
        var waits = names.Count == 1 ? "waits" : "wait";
        var loops = names.Count == 1 ? "loops" : "loop";
        var action = standing.Status == ThreadStatus.Waiting ? $"{waits} for {standing.WaitsFor}" : $"{loops} forever";
        var line = standing.Place is { Source: Source.Code } place ? $" on line {place.Line}" : "";
        return $"{subject} {action}{line}.";
    }

    private static string FormatLine(Place? place) =>
        $"line {place?.Line}{(place?.Source == Source.Check ? " of the check" : "")}";
}
