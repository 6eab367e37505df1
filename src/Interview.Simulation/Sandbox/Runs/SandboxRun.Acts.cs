namespace Interview.Simulation.Sandbox.Runs;

// User actions on a run. An action with no effect, such as dropping a delivered message, is skipped.
public sealed partial class SandboxRun
{
    private int _appliedActions;

    private void Apply(SandboxAction act)
    {
        if (act.IsOnMessage)
        {
            ApplyToMessage(act);
        }
        else if (act.Kind == SandboxActionKind.CutOneWay)
        {
            _cut[act.Target, act.Other] = true;
        }
        else if (act.IsOnLink)
        {
            SetLinkCut(act.Target, act.Other, act.Kind == SandboxActionKind.Cut);
        }
        else
        {
            ApplyToNode(act.Target, act.Kind);
            Record(act.Target);
        }
    }

    private void ApplyToNode(int node, SandboxActionKind kind)
    {
        var name = _system.Names[node];
        if (kind == SandboxActionKind.Crash && IsUp(node))
        {
            _down[node] = true;
            _timers[node].ForEach(timer => timer.End = Now);
            _timers[node].Clear();
            Narrate($"{name} crashes.", _system.DescribeCrash(node));
            ClearLeader(node);
        }
        else if (kind == SandboxActionKind.Restart && !IsUp(node))
        {
            _down[node] = false;
            Narrate($"{name} is back.", _system.DescribeRestart(node));
            _system.Restart(node);
        }
        else if (kind == SandboxActionKind.TimeOut && FindNextTimer(node) is { } timer)
        {
            Narrate($"{name}'s {_system.GetTimerName(node, timer.Id)} timer fires early.", "Its clock runs fast.");
            Dispatch(timer);
        }
    }

    private void SetLinkCut(int first, int other, bool isCut)
    {
        if (_cut[first, other] == isCut && _cut[other, first] == isCut)
        {
            return;
        }

        _cut[first, other] = isCut;
        _cut[other, first] = isCut;
        var pair = $"{_system.Names[first]} and {_system.Names[other]}";
        if (isCut)
        {
            NarrateCut(pair);
        }
        else if (_cut.Cast<bool>().Contains(true))
        {
            Narrate($"{pair} are connected again.", "Other links are still cut.");
        }
        else
        {
            Narrate("The network has healed.", "Lost messages stay lost.");
        }
    }

    private void NarrateCut(string pair)
    {
        var sides = ListPartitions();
        if (sides.Count == 1)
        {
            Narrate($"The link between {pair} is cut.", "Neither can tell a cut link from a crashed server.");
        }
        else
        {
            Narrate("The network splits.", $"The sides are {string.Join(" | ", sides)}.");
        }
    }

    private List<string> ListPartitions()
    {
        var sides = new List<string>();
        var unassigned = Enumerable.Range(0, _system.Members).ToList();
        while (unassigned.Count > 0)
        {
            var side = new List<int> { unassigned[0] };
            unassigned.RemoveAt(0);
            for (var index = 0; index < side.Count; index++)
            {
                var from = side[index];
                side.AddRange(unassigned.Where(to => _system.HasLink(from, to) && !_cut[from, to]));
                unassigned.RemoveAll(side.Contains);
            }

            sides.Add(string.Join(", ", side.Order().Select(node => _system.Names[node])));
        }

        return sides;
    }

    private IEnumerable<PendingEvent> ListInFlight() => _queue.UnorderedItems.Select(item => item.Element)
        .Where(pendingEvent => pendingEvent is { Message: not null, End: null })
        .Distinct()
        .OrderBy(pendingEvent => pendingEvent.Id);

    private void ApplyToMessage(SandboxAction act)
    {
        var flight = ListInFlight().FirstOrDefault(pendingEvent => pendingEvent.Id == act.Target);
        if (flight is null)
        {
            return;
        }

        var from = _system.Names[flight.From];
        var to = _system.Names[flight.To];
        var what = $"The {_system.GetBadge(flight).Name} from {from} to {to}";
        if (act.Kind == SandboxActionKind.Drop)
        {
            flight.End = Now;
            Narrate($"{what} is lost.", $"{from} gets no error. Only a timeout can tell that something is missing.");
            return;
        }

        if (flight.Delay == 0)
        {
            flight.Held = Now;
        }

        flight.Delay += DelayMs;
        Schedule(flight, flight.Due + DelayMs);
        Narrate($"{what} is delayed by a second.", $"Until it arrives, {to} can't tell it from a lost one.");
    }
}
