namespace Interview.Playback.Sandbox.Runs;

// User actions on a run. An action with no effect, such as dropping a delivered message, is skipped.
internal sealed partial class SandboxRun
{
    private int _done;

    private void Apply(SandboxAction act)
    {
        if (act.IsOnMessage)
        {
            ApplyToMessage(act);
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
        if (_cut[first, other] == isCut)
        {
            return;
        }

        _cut[first, other] = _cut[other, first] = isCut;
        var pair = $"{_system.Names[first]} and {_system.Names[other]}";
        var sides = ListPartitions();
        var (happens, why) = (isCut, sides.Count) switch
        {
            (true, 1) => ($"The link between {pair} is cut.", "Neither can tell a cut link from a crashed server."),
            (true, _) => ("The network splits.", $"The sides are {string.Join(" | ", sides)}."),
            _ when !_cut.Cast<bool>().Contains(true) => ("The network has healed.", "Lost messages stay lost."),
            _ => ($"{pair} are connected again.", "Other links are still cut."),
        };
        Narrate(happens, why);
    }

    private List<string> ListPartitions()
    {
        var sides = new List<string>();
        var left = Enumerable.Range(0, _system.Members).ToList();
        while (left.Count > 0)
        {
            var side = new List<int> { left[0] };
            left.RemoveAt(0);
            for (var place = 0; place < side.Count; place++)
            {
                var from = side[place];
                side.AddRange(left.Where(to => _system.HasLink(from, to) && !_cut[from, to]));
                left.RemoveAll(side.Contains);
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
        if (ListInFlight().FirstOrDefault(pendingEvent => pendingEvent.Id == act.Target) is not { } flight)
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

        (flight.Held, flight.Delay) = (flight.Delay == 0 ? Now : flight.Held, flight.Delay + DelayMs);
        Schedule(flight, flight.Due + DelayMs);
        Narrate($"{what} is delayed by a second.", $"Until it arrives, {to} can't tell it from a lost one.");
    }
}
