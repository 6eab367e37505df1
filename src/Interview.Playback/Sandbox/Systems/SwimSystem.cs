using Interview.Playback.Sandbox.Runs;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Swim;

namespace Interview.Playback.Sandbox.Systems;

/// <summary>The SWIM membership protocol. No failure detector stays accurate through a long partition.</summary>
internal sealed class SwimSystem(SandboxPlan plan, SandboxRun run) : SandboxSystem<SwimMessage>(plan, run)
{
    private readonly SwimMember[] _members = new SwimMember[plan.Servers];
    private readonly HashSet<int> _restarted = [];
    private readonly HashSet<int> _dead = [];
    private readonly SwimNode _node = new(new SwimOptions(plan.Servers)
    {
        Proxies = plan.HasRule("direct") ? 0 : 2,
        PeriodMicroseconds = 1_200_000,
        AnswerMicroseconds = 400_000,
        SuspicionMicroseconds = plan.HasRule("hasty") ? 1_000 : 4_000_000,
    });

    public override IReadOnlyList<string> Names { get; } = CreateNames("S", plan.Servers);

    public override string Score => $"{Format(_dead.Count)} declared dead";

    public override void CopyFrom(SandboxSystem source)
    {
        var other = (SwimSystem)source;
        other._members.CopyTo(_members, 0);
        _restarted.UnionWith(other._restarted);
        _dead.UnionWith(other._dead);
    }

    public override void Start(int self)
    {
        _members[self] = _node.Start(self, Effects);
        ApplyEffects(self);
        Run.Narrate(
            "Each member pings one other per period.", "What it knows about the rest travels with each message.");
    }

    public override void Deliver(PendingEvent flight) => Step(flight.To, CreateDelivery(flight));

    public override void FireTimer(int self, int timer) => Step(self, CreateTimerInput(self, timer));

    public override void Restart(int self)
    {
        _restarted.Add(self);
        _members[self] = _node.Restart(self, _members[self], Effects);
        ApplyEffects(self);
    }

    public override NodeAppearance GetAppearance(int self) => WithLog(
        new("member", $"inc. {Format(_members[self].Views[self].Incarnation)}", 1),
        Servers,
        other => _members[self].Views[other].Status switch
        {
            SwimStatus.Alive => new(Names[other], 1, Full: false),
            SwimStatus.Suspected => new($"{Names[other]}?", 6, Full: true),
            _ => new("✕", 4, Full: true),
        });

    public override MessageBadge GetBadge(PendingEvent flight) => (SwimMessage)flight.Message! switch
    {
        { Kind: SwimMessageKind.Ping } => new("ping", "?", 1),
        { Kind: SwimMessageKind.Answer } => new("answer", "✓", 7),
        var request => new("ping request", $"{Names[request.Target]}?", 6),
    };

    public override string GetTimerName(int self, int timer) =>
        timer switch { 0 => "period", 1 => "ping", _ => "suspicion" };

    public override string DescribeCrash(int self) =>
        "The others find out when it's their turn to ping it, or by gossip.";

    public override string DescribeRestart(int self) => _dead.Contains(self)
        ? "Too late: death is final in SWIM. It would have to join as a new member."
        : "It starts a new incarnation, which overrides any suspicion.";

    private void Step(int self, Input<SwimMessage> input)
    {
        var before = _members[self].Views;
        _members[self] = _node.On(self, _members[self], input, Effects);
        var after = _members[self].Views;
        ApplyEffects(self);
        for (var other = 0; other < Servers; other++)
        {
            if (other == self && after[self] != before[self])
            {
                Run.Narrate(
                    $"{Names[self]} refutes a suspicion.", "It starts a new incarnation, and the news spreads.");
            }
            else if (input.Kind == InputKind.Timer && after[other].Status != before[other].Status)
            {
                ReportStatus(self, other, after[other].Status);
            }
        }
    }

    private void ReportStatus(int self, int other, SwimStatus status)
    {
        var judge = Names[self];
        var judged = Names[other];
        if (status == SwimStatus.Suspected)
        {
            Run.Narrate($"{judge} suspects {judged}.", "It got no answer for a whole period.");
        }
        else if (Run.IsUp(other) && !_restarted.Contains(other))
        {
            Run.ReportViolation(
                "Only crashed members are declared dead",
                $"{judge} declares {judged} dead, but it's alive.",
                "Silence and death look the same. Indirect pings and suspicion make this rare, not impossible.");
        }
        else if (_dead.Add(other))
        {
            Run.Narrate($"{judge} declares {judged} dead.", "The suspicion wasn't refuted in time. The news spreads.");
        }
    }
}
