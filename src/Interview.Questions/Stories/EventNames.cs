using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Questions.Stories;

/// <summary>The names by which a story points at the events of a run, such as <c>S1 crashes</c>.</summary>
/// <remarks>
/// A name says who does what. It comes neither from an event's sentence nor from its place in the run, so the words of
/// a trace can change without its story.
/// </remarks>
internal sealed class EventNames
{
    private const string After = " after ";
    private const decimal MicrosecondsInSecond = 1_000_000;

    private readonly Trace _trace;
    private readonly ImmutableArray<ImmutableArray<string>> _names;
    private readonly ILookup<string, int> _indexesByName;

    public EventNames(Trace trace)
    {
        _trace = trace;
        _names =
            [.. trace.Events.Select((_, index) => GetNames(index).Distinct(StringComparer.Ordinal).ToImmutableArray())];
        _indexesByName = _names.SelectMany((names, index) => names.Select(name => (Name: name, Index: index)))
            .ToLookup(item => item.Name, item => item.Index, StringComparer.Ordinal);
    }

    /// <summary>How many events the run has.</summary>
    public int Count => _names.Length;

    /// <summary>The indexes of the events that have a name. <c>X after Y</c> is the first X that follows a Y.</summary>
    public ImmutableArray<int> Find(string name)
    {
        if (_indexesByName.Contains(name) || name.Split(After, 2) is not [var laterName, var earlierName])
        {
            return [.. _indexesByName[name]];
        }

        return [.. Find(earlierName).SelectMany(start => FindFirstAfter(laterName, start)).Distinct()];
    }

    /// <summary>Returns an event's simplest unique name, or null if it has none.</summary>
    public string? GetUniqueName(int index) => FindOwnName(index) ?? FindRelativeName(index);

    /// <summary>Finds a unique name of the form <c>X after Y</c>, with the closest possible Y.</summary>
    private string? FindRelativeName(int index)
    {
        foreach (var name in _names[index])
        {
            foreach (var earlier in Enumerable.Range(0, index).Reverse().Select(FindOwnName).OfType<string>())
            {
                var relativeName = $"{name}{After}{earlier}";
                if (Find(relativeName).SequenceEqual([index]))
                {
                    return relativeName;
                }
            }
        }

        return null;
    }

    /// <summary>Returns the index of the first event with a name after another event, or nothing.</summary>
    private IEnumerable<int> FindFirstAfter(string name, int start) =>
        _indexesByName[name].Where(index => index > start).Take(1);

    private string? FindOwnName(int index) => _names[index].FirstOrDefault(name => _indexesByName[name].Count() == 1);

    /// <summary>All names of an event, the plainest first.</summary>
    private List<string> GetNames(int index)
    {
        var traceEvent = _trace.Events[index];
        var names = new List<string>();
        if (index == _trace.Events.Length - 1)
        {
            names.Add("end");
        }

        var actionNames = ListActions(index).Select(action => $"{GetLane(traceEvent)} {action}").ToList();
        names.AddRange(actionNames);
        if (traceEvent.AtMicroseconds is not { } at)
        {
            return names;
        }

        var time = string.Create(CultureInfo.InvariantCulture, $"{at / MicrosecondsInSecond:0.######} s");
        names.AddRange(actionNames.Select(name => $"{name} at {time}"));
        var isLastAtThisTime = _trace.Events.ElementAtOrDefault(index + 1)?.AtMicroseconds != at;
        if (isLastAtThisTime)
        {
            names.Add(time);
        }

        return names;
    }

    private IEnumerable<string> ListActions(int index)
    {
        var traceEvent = _trace.Events[index];
        var arrivals = _trace.Events.Where(other => traceEvent.Kind == TraceEventKind.Send && other.Cause == index);
        var changes = traceEvent.Changes.Except(_trace.StateAfter(index - 1)[traceEvent.Lane]);
        string?[] actions =
        [
            traceEvent.Name,
            DescribeAction(traceEvent),
            .. arrivals.Select(arrival => $"sends to {GetLane(arrival)}"),
            .. changes.Select(change => $"has {change.Variable} = {change.Value}"),
        ];
        return actions.OfType<string>();
    }

    /// <summary>Describes an event's action. Local steps have none, since any added step would share it.</summary>
    private string? DescribeAction(TraceEvent traceEvent) => traceEvent switch
    {
        { Kind: TraceEventKind.Receive, Cause: { } sending } => $"hears from {GetLane(_trace.Events[sending])}",
        { Kind: TraceEventKind.Drop, Cause: { } sending } => $"misses {GetLane(_trace.Events[sending])}",
        { Kind: TraceEventKind.Crash } => "crashes",
        { Kind: TraceEventKind.Restart } => "restarts",
        { Kind: TraceEventKind.Pause } => "pauses",
        { Kind: TraceEventKind.Resume } => "resumes",
        { Kind: TraceEventKind.Partition } => "is cut off",
        { Kind: TraceEventKind.Heal } => "reconnects",
        { Kind: TraceEventKind.Timer } => "times out",
        { Kind: TraceEventKind.Invoke } => "calls",
        { Kind: TraceEventKind.Return } => "returns",
        { Kind: TraceEventKind.Violation } => "breaks the promise",
        _ => null,
    };

    private string GetLane(TraceEvent traceEvent) => _trace.Lanes[traceEvent.Lane].Id;
}
