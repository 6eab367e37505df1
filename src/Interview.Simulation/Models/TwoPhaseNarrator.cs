using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Models;

/// <summary>Writes the trace of a run of <see cref="TwoPhaseCommit"/>; lane 0 is the transaction manager's.</summary>
internal sealed class TwoPhaseNarrator : INarrator<TwoPhaseState, TwoPhaseAction>
{
    private const int Coordinator = 0;

    private readonly TraceBuilder _trace;
    private readonly int[] _voteEvents;
    private int _decisionEvent;

    public TwoPhaseNarrator(int managers)
    {
        _voteEvents = new int[managers];
        _trace = new(
        [
            new Lane("TM", "transaction manager"),
            .. Enumerable.Range(0, managers)
                .Select(manager => new Lane(TwoPhaseText.GetName(manager), "resource manager")),
        ]);
    }

    public void Step(in TwoPhaseState before, in TwoPhaseAction action, in TwoPhaseState after)
    {
        var lane = action.Manager + 1;
        var text = TwoPhaseText.Name(action);
        switch (action.Kind)
        {
            case TwoPhaseActionKind.DecideCommit or TwoPhaseActionKind.DecideAbort:
                var decision = action.Kind == TwoPhaseActionKind.DecideCommit ? "Commit" : "Abort";
                _decisionEvent = _trace.Add(
                    Coordinator,
                    TraceEventKind.Send,
                    $"{text} and sends {decision} to all.",
                    new StateChange("state", after.IsCommitSent ? "committed" : "aborted"));
                break;
            case TwoPhaseActionKind.ReceivePrepared:
                _trace.Receive(Coordinator, _voteEvents[action.Manager], $"{text}.");
                break;
            case TwoPhaseActionKind.Prepare:
                _voteEvents[action.Manager] = _trace.Add(
                    lane, TraceEventKind.Send, $"{text} and sends Prepared.", Change(after, action.Manager));
                break;
            case TwoPhaseActionKind.ChooseAbort:
                _trace.Add(lane, TraceEventKind.Local, $"{text}.", Change(after, action.Manager));
                break;
            default:
                _trace.Receive(lane, _decisionEvent, $"{text}.", Change(after, action.Manager));
                break;
        }
    }

    public Trace Build() => _trace.Build();

    private static StateChange Change(TwoPhaseState after, int manager) => new(
        "state",
        after.GetStatus(manager) switch
        {
            ManagerStatus.Working => "working",
            ManagerStatus.Prepared => "prepared",
            ManagerStatus.Committed => "committed",
            _ => "aborted",
        });
}
