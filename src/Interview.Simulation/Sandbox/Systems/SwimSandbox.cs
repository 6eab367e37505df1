using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Swim;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>The SWIM membership protocol. No failure detector stays accurate through a long partition.</summary>
internal sealed class SwimSandbox(SandboxPlan plan, SandboxRun run) : SandboxSystem<SwimMessage>(plan, run)
{
    private const int PeriodTimer = 0;
    private const int PingTimer = 1;

    private const int AliveHue = 1;
    private const int DeadHue = 4;
    private const int SuspectedHue = 6;
    private const int AnswerHue = 7;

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
        var other = (SwimSandbox)source;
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
        new("member", $"inc. {Format(_members[self].Views[self].Incarnation)}", AliveHue),
        Servers,
        other => _members[self].Views[other].Status switch
        {
            SwimStatus.Alive => new(Names[other], AliveHue, Full: false),
            SwimStatus.Suspected => new($"{Names[other]}?", SuspectedHue, Full: true),
            _ => new("✕", DeadHue, Full: true),
        });

    public override MessageBadge GetBadge(PendingEvent flight) => (SwimMessage)flight.Message! switch
    {
        { Kind: SwimMessageKind.Ping } => new("ping", "?", AliveHue),
        { Kind: SwimMessageKind.Answer } => new("answer", "✓", AnswerHue),
        var request => new("ping request", $"{Names[request.Target]}?", SuspectedHue),
    };

    public override string GetTimerName(int self, int timer) =>
        timer switch { PeriodTimer => "period", PingTimer => "ping", _ => "suspicion" };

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
        var observer = Names[self];
        var subject = Names[other];
        if (status == SwimStatus.Suspected)
        {
            Run.Narrate($"{observer} suspects {subject}.", "It got no answer for a whole period.");
        }
        else if (Run.IsUp(other) && !_restarted.Contains(other))
        {
            Run.ReportViolation(
                "Only crashed members are declared dead",
                $"{observer} declares {subject} dead, but it's alive.",
                "Silence and death look the same. Indirect pings and suspicion make this rare, not impossible.");
        }
        else if (_dead.Add(other))
        {
            Run.Narrate(
                $"{observer} declares {subject} dead.", "The suspicion wasn't refuted in time. The news spreads.");
        }
    }
}
