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
    private readonly int _storeLane;
    private readonly HashSet<int> _waiting = [];

    public ProgramNarrator(ProgramSystem system)
    {
        _system = system;
        _storeLane = system.Program.Threads.Length;
        _trace = new TraceBuilder(
        [
            .. system.Program.Threads.Select(thread => new Lane(thread.Name, "thread")),
            new Lane("store", "shared variables and locks"),
        ]);
    }

    public void Step(in ProgramState before, in Turn action, in ProgramState after)
    {
        foreach (var happening in _system.Happenings(before, action))
        {
            Record(happening);
            _trace.Name(Outcome(happening));
        }

        if (_system.IsBroken(after))
        {
            AddViolation(_system.Broken(after));
        }
    }

    public void AddViolation(string text) => _trace.Add(_storeLane, TraceEventKind.Violation, text);

    public Trace Build() => _trace.Build();

    private void Record(Happening happening)
    {
        switch (happening.Kind)
        {
            case HappeningKind.Waits:
                _waiting.Add(happening.Thread);
                _trace.Receive(_storeLane, RecordRequest(happening), happening.Text);
                _trace.SetData(Summarize(happening));
                break;
            case HappeningKind.Restarts:
                var rollback = _trace.Add(_storeLane, TraceEventKind.Send, happening.Text);
                _trace.SetData(Summarize(happening));
                RecordReply(happening, rollback);
                _waiting.Remove(happening.Thread);
                break;
            case HappeningKind.Runs when Crashes(happening):
                _trace.Add(happening.Thread, TraceEventKind.Crash, happening.Text, SharedChanges(happening));
                break;
            case HappeningKind.Runs when UsesStore(happening):
                RecordStoreStep(happening);
                break;
            default:
                _trace.Add(happening.Thread, TraceEventKind.Local, happening.Text, Locals(happening));
                break;
        }
    }

    /// <summary>Returns the stable name for a happening's last trace event.</summary>
    private string? Outcome(Happening happening) => happening.Kind switch
    {
        HappeningKind.Waits => $"blocks {Name(happening)}",
        HappeningKind.Restarts => "has to start again",
        HappeningKind.Runs when Crashes(happening) => null,
        _ => $"finishes step {happening.Step + 1}",
    };

    private void RecordStoreStep(Happening happening)
    {
        if (_waiting.Remove(happening.Thread))
        {
            var sendEvent = _trace.Add(_storeLane, TraceEventKind.Send, happening.Text, SharedChanges(happening));
            _trace.SetData(Summarize(happening));
            RecordReply(happening, sendEvent);
            return;
        }

        _trace.Receive(_storeLane, RecordRequest(happening), happening.Text, SharedChanges(happening));
        _trace.SetData(Summarize(happening));
        RecordReply(happening, _trace.Add(_storeLane, TraceEventKind.Send, $"The store answers {Name(happening)}."));
    }

    private int RecordRequest(Happening happening)
    {
        var step = _system.Program.Threads[happening.Thread].Steps[happening.Step];
        var request = _trace.Add(
            happening.Thread, TraceEventKind.Send, $"{Name(happening)} asks: {ProgramText.Format(step)}.");
        var label = step.Statements[0] is Read ? "read" : "";
        _trace.SetMessage(new OutgoingMessage(_storeLane) { Label = label });
        _trace.Name($"starts step {happening.Step + 1}");
        return request;
    }

    private void RecordReply(Happening happening, int sendEvent)
    {
        var locals = Locals(happening);
        _trace.Receive(happening.Thread, sendEvent, $"{Name(happening)} {DescribeReply(happening, locals)}.", locals);
        if (happening.Kind != HappeningKind.Restarts && happening.After.Threads[happening.Thread].End == ThreadEnd.None)
        {
            _trace.MarkRoutine();
        }
    }

    private static string DescribeReply(Happening happening, ImmutableArray<StateChange> locals)
    {
        if (happening.Kind == HappeningKind.Restarts)
        {
            return "learns that it has to retry";
        }

        if (happening.After.Threads[happening.Thread].End != ThreadEnd.None)
        {
            return "learns that it has to give up";
        }

        if (locals.IsEmpty)
        {
            return "has its answer";
        }

        return "knows " + string.Join(", ", locals.Select(local => $"{local.Variable} = {local.Value}"));
    }

    private ExecutedStep Summarize(Happening happening)
    {
        var completed = happening.Statements.Where(executed => executed.Result.Holder is null).ToList();
        return new ExecutedStep(Name(happening), happening.Kind)
        {
            Reads = [.. completed.Select(FindRead).OfType<StateChange>()],
            Lock = completed.Select(FindLock).FirstOrDefault(name => name is not null),
            WaitsFor = happening.Holder is { } holder ? _system.Program.Threads[holder].Name : null,
        };
    }

    private static StateChange? FindRead(ExecutedStatement executed)
    {
        var variable = executed.Statement switch
        {
            Read read => read.Variable,
            LockingRead read => read.Variable,
            _ => null,
        };
        if (variable is null || executed.Result.Values.Count == 0)
        {
            return null;
        }

        return new StateChange(variable, executed.Result.Values[0].ToString(CultureInfo.InvariantCulture));
    }

    private static string? FindLock(ExecutedStatement executed) => executed.Statement switch
    {
        Acquire acquire => acquire.Mutex,
        LockingRead read => read.Variable,
        _ => null,
    };

    private string Name(Happening happening) => _system.Program.Threads[happening.Thread].Name;

    private bool UsesStore(Happening happening) => _system.Program.Threads[happening.Thread].Steps[happening.Step]
        .Statements.Any(statement => statement is not (Programs.Compute or Require or Count or CountOnce or Skip));

    private static bool Crashes(Happening happening) =>
        happening.After.Threads[happening.Thread].End == ThreadEnd.Crashed;

    private ImmutableArray<StateChange> SharedChanges(Happening happening) =>
    [
        .. Changes(
            [.. _system.Program.Variables.Select(variable => variable.Name)],
            happening.Before.Values,
            happening.After.Values),
        .. Changes(_system.Program.Counters, happening.Before.Counters, happening.After.Counters),
    ];

    /// <summary>Returns the locals that a step assigned, even if their values didn't change.</summary>
    private ImmutableArray<StateChange> Locals(Happening happening)
    {
        var names = _system.Program.Locals[happening.Thread];
        var before = happening.Before.Threads[happening.Thread];
        var after = happening.After.Threads[happening.Thread];
        if (after.End != ThreadEnd.None)
        {
            return [];
        }

        var assigned = _system.Program.Threads[happening.Thread].Steps[happening.Step].Statements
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
