using System.Numerics;
using Interview.Simulation.Clusters.Protocols.Paxos;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>Single-decree Paxos for one slot after the other. P1 wants X in each, and P2 wants Y.</summary>
internal sealed class PaxosSandbox(SandboxPlan plan, SandboxRun run) : SandboxSystem<SynodMessage>(plan, run)
{
    private const char None = SynodProcess.NoValue;
    private const int RoundTimer = 0;

    private static readonly SynodProcess InitialState = new(0, 0, None, 0, IsAccepting: false, None);

    private readonly SynodNode _node =
        new(new SynodOptions(plan.Servers, 0, 0, Adopts: !plan.HasRule("own"), Duel: false, BackOff: false));

    private List<SynodProcess>[] _slots =
        [.. Enumerable.Range(0, plan.Servers + 2).Select(_ => new List<SynodProcess>())];
    private Dictionary<(int Slot, int Round), ulong> _accepted = [];
    private Dictionary<int, char> _chosen = [];

    public override IReadOnlyList<string> Names { get; } = CreateNames("S", plan.Servers, "P1", "P2");

    public override string Score => $"{FormatCount(_chosen.Count, "value")} chosen";

    public override bool HasLink(int first, int other) => Math.Max(first, other) >= Servers;

    public override void CopyFrom(SandboxSystem source)
    {
        var other = (PaxosSandbox)source;
        _slots = Array.ConvertAll(other._slots, slots => slots.ToList());
        _accepted = [with(other._accepted)];
        _chosen = [with(other._chosen)];
    }

    public override void Start(int self)
    {
        if (self >= Servers)
        {
            _slots[self].Add(InitialState);
            var isFirstProposer = self == Servers;
            var (shortestMs, longestMs) = isFirstProposer ? (300, 600) : (1500, 3500);
            Run.SetTimer(self, RoundTimer, shortestMs, longestMs);
        }
    }

    /// <summary>Starts a proposer's next round. P1 uses the odd round numbers.</summary>
    public override void FireTimer(int self, int timer)
    {
        var slot = _slots[self].Count - 1;
        var last = _slots[self][^1];
        var round = last.Round == 0 ? self - Servers + 1 : last.Round + 2;
        var proposer = InitialState with { Round = round, Value = self == Servers ? SynodNode.X : SynodNode.Y };
        _slots[self][slot] = _node.On(self, proposer, CreateTimerInput(self, RoundTimer), Effects);
        ApplyEffects(self, slot);
        Run.SetTimer(self, RoundTimer, shortestMs: 900, longestMs: 1800);
        Run.Narrate(
            $"{Names[self]} asks for promises: slot {Format(slot + 1)}, round {Format(round)}.",
            $"With {Format(Majority)} promises, it may propose. If one reports an accepted value, "
                + "it must propose that.");
    }

    public override void Deliver(PendingEvent flight)
    {
        var self = flight.To;
        var slot = flight.Tag;
        var message = (SynodMessage)flight.Message!;
        var slots = _slots[self];
        if (self >= Servers)
        {
            Learn(flight, message);
            return;
        }

        slots.AddRange(Enumerable.Repeat(InitialState, Math.Max(0, slot + 1 - slots.Count)));
        slots[slot] = _node.On(self, slots[slot], CreateDelivery(flight), Effects);
        ApplyEffects(self, slot);
        if (message.Kind == SynodMessageKind.Accept && slots[slot].AcceptedRound == message.Round)
        {
            RecordAccept(self, slot, message);
        }
    }

    public override void Restart(int self)
    {
        if (self >= Servers)
        {
            Run.SetTimer(self, RoundTimer, shortestMs: 100, longestMs: 600);
        }
        else if (Plan.HasRule("forget"))
        {
            _slots[self].Clear();
        }
    }

    public override NodeAppearance GetAppearance(int self)
    {
        var slots = _slots[self];
        var round = slots.Count == 0 ? 0 : slots[^1].Round;
        var label = round == 0 ? "idle" : $"round {Format(round)}";
        if (self >= Servers)
        {
            return new NodeAppearance("proposer", label, Hue: self - Servers + 1)
            {
                Votes = BitOperations.PopCount(slots[^1].Heard),
            };
        }

        var look = new NodeAppearance("acceptor", label, Hue: round == 0 ? 0 : GetRoundHue(round));
        return WithLog(look, slots.Count, slot =>
        {
            var value = slots[slot].Value;
            return new(value == None ? "" : $"{value}", GetHue(value), _chosen.GetValueOrDefault(slot) == value);
        });
    }

    public override MessageBadge GetBadge(PendingEvent flight)
    {
        var message = (SynodMessage)flight.Message!;
        var hue = GetRoundHue(message.Round);
        var isBetweenProposers = flight.From >= Servers && flight.To >= Servers;
        if (isBetweenProposers)
        {
            return new("result", $"{message.Value}!", hue);
        }

        return message.Kind switch
        {
            SynodMessageKind.Prepare => new("prepare request", $"{Format(message.Round)}?", hue),
            SynodMessageKind.Promise => new("promise", message.Value == None ? "✓" : $"✓{message.Value}", hue),
            SynodMessageKind.Accept => new("proposal", $"{message.Value}", GetHue(message.Value)),
            SynodMessageKind.Accepted => new("acceptance", "✓", GetHue(message.Value)),
            _ => new("refusal", "✕", hue),
        };
    }

    public override string GetTimerName(int self, int timer) => "next round";

    public override string DescribeCrash(int self) =>
        self < Servers ? Quorum : "Paxos needs no leader: the other proposer can finish what this one began.";

    public override string DescribeRestart(int self) => (self < Servers, Plan.HasRule("forget")) switch
    {
        (true, true) => "It has forgotten what it promised and what it accepted.",
        (true, false) => "Its promises and accepted values were on disk.",
        _ => "It runs Paxos on each slot that it missed, and learns what was chosen.",
    };

    private static int GetHue(char value) => value switch { SynodNode.X => 1, SynodNode.Y => 2, _ => 0 };

    /// <summary>A round has its proposer's hue: 1 for P1's odd rounds, and 2 for P2's even ones.</summary>
    private static int GetRoundHue(int round) => 2 - (round % 2);

    /// <summary>Has a proposer that learned the result notify the other, and pause before the next slot.</summary>
    private void Learn(PendingEvent flight, SynodMessage message)
    {
        var self = flight.To;
        var slot = flight.Tag;
        var slots = _slots[flight.To];
        if (slot != slots.Count - 1)
        {
            return;
        }

        var isFromOtherProposer = flight.From >= Servers;
        if (isFromOtherProposer)
        {
            slots[slot] = slots[slot] with { Chosen = message.Value };
        }
        else
        {
            slots[slot] = _node.On(self, slots[slot], CreateDelivery(flight), Effects);
        }

        ApplyEffects(self, slot);
        if (slots[slot].Chosen == None)
        {
            return;
        }

        if (!isFromOtherProposer)
        {
            var otherProposer = self == Servers ? Servers + 1 : Servers;
            Run.Send(self, otherProposer, message, slot);
        }

        var isBehind = !isFromOtherProposer && _chosen.ContainsKey(slot + 1);
        slots.Add(InitialState);
        var (shortestMs, longestMs) = isBehind ? (10, 10) : (400, 4000);
        Run.SetTimer(self, RoundTimer, shortestMs, longestMs);
    }

    private void RecordAccept(int self, int slot, SynodMessage accept)
    {
        var key = (slot, accept.Round);
        var acceptorBits = _accepted.GetValueOrDefault(key) | (1UL << self);
        _accepted[key] = acceptorBits;
        if (BitOperations.PopCount(acceptorBits) != Majority)
        {
            return;
        }

        if (_chosen.TryAdd(slot, accept.Value))
        {
            var proposer = int.IsOddInteger(accept.Round) ? Servers : Servers + 1;
            Run.SetLeader(proposer, GetHue(accept.Value));
            Run.Narrate(
                $"{accept.Value} is chosen for slot {Format(slot + 1)}.",
                $"{Format(Majority)} of {Format(Servers)} acceptors have it, so any later majority includes one.");
        }
        else if (_chosen[slot] != accept.Value)
        {
            Run.ReportViolation(
                "One value per slot",
                $"Both X and Y are chosen for slot {Format(slot + 1)}.",
                Plan.HasRule("own")
                    ? "A promise reported the first value, and the proposer ignored it."
                    : "The two majorities overlap, but the acceptor in both had forgotten the first round.");
        }
    }
}
