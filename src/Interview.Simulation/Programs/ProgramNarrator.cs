using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Programs;

/// <summary>Builds a program's trace as requests from threads and replies from the store.</summary>
internal sealed class ProgramNarrator : INarrator<ProgramState, Turn>
{
    private readonly ProgramSystem _system;
    private readonly TraceBuilder _trace;
    private readonly int _store;
    private readonly HashSet<int> _waiting = [];

    public ProgramNarrator(ProgramSystem system)
    {
        _system = system;
        _store = system.Program.Threads.Length;
        _trace = new TraceBuilder(
        [
            .. system.Program.Threads.Select(thread => new Lane(thread.Name, "thread")),
            new Lane("store", "shared variables and locks"),
        ]);
    }

    public void Step(in ProgramState before, in Turn action, in ProgramState after)
    {
        foreach (var happened in _system.Happenings(before, action))
        {
            Record(happened);
            _trace.Name(Outcome(happened));
        }

        if (_system.IsBroken(after))
        {
            _trace.Add(_store, TraceEventKind.Violation, _system.Broken(after));
        }
    }

    /// <summary>Sets the time of the steps that follow.</summary>
    public void At(long? microseconds) => _trace.AtMicroseconds = microseconds;

    public Trace Build() => _trace.Build();

    private void Record(Happening happened)
    {
        switch (happened.Kind)
        {
            case HappeningKind.Waits:
                _waiting.Add(happened.Thread);
                _trace.Receive(_store, RecordRequest(happened), happened.Text);
                break;
            case HappeningKind.Restarts:
                RecordReply(happened, _trace.Add(_store, TraceEventKind.Send, happened.Text));
                _waiting.Remove(happened.Thread);
                break;
            case HappeningKind.Runs when Crashes(happened):
                _trace.Add(happened.Thread, TraceEventKind.Crash, happened.Text, SharedChanges(happened));
                break;
            case HappeningKind.Runs when UsesStore(happened):
                RecordStoreStep(happened);
                break;
            default:
                _trace.Add(happened.Thread, TraceEventKind.Local, happened.Text, Locals(happened));
                break;
        }
    }

    /// <summary>Returns the stable name for a happening's last trace event.</summary>
    private string? Outcome(Happening happened) => happened.Kind switch
    {
        HappeningKind.Waits => $"blocks {Name(happened)}",
        HappeningKind.Restarts => "has to start again",
        HappeningKind.Runs when Crashes(happened) => null,
        _ => $"finishes step {happened.Step + 1}",
    };

    private void RecordStoreStep(Happening happened)
    {
        if (_waiting.Remove(happened.Thread))
        {
            RecordReply(happened, _trace.Add(_store, TraceEventKind.Send, happened.Text, SharedChanges(happened)));
            return;
        }

        _trace.Receive(_store, RecordRequest(happened), happened.Text, SharedChanges(happened));
        RecordReply(happened, _trace.Add(_store, TraceEventKind.Send, $"The store answers {Name(happened)}."));
    }

    private int RecordRequest(Happening happened)
    {
        var step = _system.Program.Threads[happened.Thread].Steps[happened.Step];
        var request = _trace.Add(
            happened.Thread, TraceEventKind.Send, $"{Name(happened)} asks: {ProgramText.Format(step)}.");
        _trace.Name($"starts step {happened.Step + 1}");
        return request;
    }

    private void RecordReply(Happening happened, int sending)
    {
        if (_system.Replies?.Invoke(happened) is { } reply)
        {
            if (reply.IsLost)
            {
                _trace.Drop(happened.Thread, sending, reply.Text);
            }
            else
            {
                _trace.Receive(happened.Thread, sending, reply.Text);
            }

            return;
        }

        var locals = Locals(happened);
        _trace.Receive(happened.Thread, sending, $"{Name(happened)} {DescribeReply(happened, locals)}.", locals);
    }

    private static string DescribeReply(Happening happened, ImmutableArray<StateChange> locals)
    {
        if (happened.Kind == HappeningKind.Restarts)
        {
            return "learns that it has to start again";
        }

        if (happened.After.Threads[happened.Thread].End != ThreadEnd.None)
        {
            return "learns that it has to give up";
        }

        if (locals.IsEmpty)
        {
            return "has its answer";
        }

        return "knows " + string.Join(", ", locals.Select(local => $"{local.Variable} = {local.Value}"));
    }

    private string Name(Happening happened) => _system.Program.Threads[happened.Thread].Name;

    private bool UsesStore(Happening happened) => _system.Program.Threads[happened.Thread].Steps[happened.Step]
        .Statements.Any(statement => statement is not (Programs.Compute or Require or Count or CountOnce or Skip));

    private static bool Crashes(Happening happened) =>
        happened.After.Threads[happened.Thread].End == ThreadEnd.Crashed;

    private ImmutableArray<StateChange> SharedChanges(Happening happened) =>
    [
        .. Changes(
            [.. _system.Program.Variables.Select(variable => variable.Name)],
            happened.Before.Values,
            happened.After.Values),
        .. Changes(_system.Program.Counters, happened.Before.Counters, happened.After.Counters),
    ];

    /// <summary>Returns the locals that a step assigned, even if their values didn't change.</summary>
    private ImmutableArray<StateChange> Locals(Happening happened)
    {
        var names = _system.Program.Locals[happened.Thread];
        var before = happened.Before.Threads[happened.Thread];
        var after = happened.After.Threads[happened.Thread];
        if (after.End != ThreadEnd.None)
        {
            return [];
        }

        var assigned = _system.Program.Threads[happened.Thread].Steps[happened.Step].Statements
            .Select(statement => statement.Target)
            .ToArray();
        return
        [
            .. Enumerable.Range(0, names.Length)
                .Where(i => assigned.Contains(names[i]) || before.Locals[i] != after.Locals[i])
                .Select(i => new StateChange(names[i], after.Locals[i].ToString(CultureInfo.InvariantCulture))),
        ];
    }

    private static IEnumerable<StateChange> Changes(
        ImmutableArray<string> names, Sequence<long> before, Sequence<long> after) =>
        Enumerable.Range(0, names.Length)
            .Where(i => before[i] != after[i])
            .Select(i => new StateChange(names[i], after[i].ToString(CultureInfo.InvariantCulture)));
}
