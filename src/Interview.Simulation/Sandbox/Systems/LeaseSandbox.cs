using System.Numerics;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.LeaderLease;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>Servers that grant a lease of three seconds, and two processes that want it.</summary>
internal sealed class LeaseSandbox(SandboxPlan plan, SandboxRun run) : SandboxSystem<LeaseMessage>(plan, run)
{
    private const int Contenders = 2;
    private const int RetryTimer = 0;

    /// <summary>The value of a holder's grants that marks a finished round.</summary>
    private const ulong RoundEnded = ulong.MaxValue;

    private readonly LeaseProcess[] _states = new LeaseProcess[plan.Servers + Contenders];
    private readonly LeaseNode _node = new(new LeaseOptions(plan.Servers, Contenders)
    {
        LengthMicroseconds = 3_000_000,
        DriftPartsPerMillion = 10_000,
        RetryMicroseconds = 1_500_000,
        WaitsAfterCrash = !plan.HasRule("hasty"),
    });

    private int _leases;

    public override IReadOnlyList<string> Names { get; } = CreateNames("S", plan.Servers, "A", "B");

    public override string Score => $"{FormatCount(_leases, "lease")} granted";

    public override bool HasLink(int first, int other) => (first < Servers) != (other < Servers);

    public override void CopyFrom(SandboxSystem source)
    {
        var other = (LeaseSandbox)source;
        other._states.CopyTo(_states, 0);
        _leases = other._leases;
    }

    public override void Start(int self)
    {
        _states[self] = _node.Start(self, Effects);
        ApplyEffects(self);
    }

    public override void Deliver(PendingEvent flight) => Step(flight.To, CreateDelivery(flight));

    public override void FireTimer(int self, int timer) => Step(self, CreateTimerInput(self, timer));

    public override void Restart(int self)
    {
        _states[self] = _node.Restart(self, _states[self], Effects);
        ApplyEffects(self);
    }

    public override NodeAppearance GetAppearance(int self) => _states[self] switch
    {
        LeaseHolder { IsHolding: true } => new("leaseholder", "leads", GetHue(self)) { Leads = true },
        LeaseHolder leaseHolder => new("contender", "waits", GetHue(self))
        {
            Votes = leaseHolder.Grants == RoundEnded ? 0 : BitOperations.PopCount(leaseHolder.Grants),
        },
        LeaseGrantor { Promised: >= 0 and var holder } => new("grantor", $"for {Names[holder]}", GetHue(holder))
        {
            Cells = [new(Names[holder], GetHue(holder), Full: true)],
        },
        LeaseGrantor grantor => new("grantor", grantor.Promised == LeaseGrantor.Unknown ? "unsure" : "free")
        {
            Cells = [new("", 0, Full: false)],
        },
    };

    public override MessageBadge GetBadge(PendingEvent flight) => ((LeaseMessage)flight.Message!).IsGrant
        ? new("grant", "✓", GetHue(flight.To))
        : new("lease request", "?", GetHue(flight.From));

    public override string GetTimerName(int self, int timer) => timer == RetryTimer ? "retry" : "lease";

    public override string DescribeCrash(int self) => self < Servers
        ? "Its grant was only in memory, but the leaseholder still counts on it."
        : "If it has the lease, the other one must wait until the grants expire.";

    public override string DescribeRestart(int self) => (self < Servers, Plan.HasRule("hasty")) switch
    {
        (true, true) => "It has forgotten its grant, and is ready to give another.",
        (true, false) => "It may have granted a lease before the crash, so it waits for one whole lease.",
        _ => "It has to ask for the lease again.",
    };

    private int GetHue(int holder) => holder - Servers + 1;

    private void Step(int self, Input<LeaseMessage> input)
    {
        var wasHolding = _states[self] is LeaseHolder { IsHolding: true };
        _states[self] = _node.On(self, _states[self], input, Effects);
        ApplyEffects(self);
        var isHolding = _states[self] is LeaseHolder { IsHolding: true };
        if (isHolding == wasHolding)
        {
            return;
        }

        if (wasHolding)
        {
            Run.ClearLeader(self);
            Run.Narrate($"{Names[self]}'s lease expires.", "It counts from its request, so the grants last longer.");
            return;
        }

        _leases++;
        Run.SetLeader(self, GetHue(self));
        Run.Narrate(
            $"{Names[self]} has the lease.",
            $"{Format(Majority)} of {Format(Servers)} servers granted it. Until it expires, it can serve reads "
            + "locally.");
        if (LeaseNode.Holding(_states.Where((_, node) => Run.IsUp(node))) > 1)
        {
            Run.ReportViolation(
                "One leaseholder at a time",
                "A and B both have the lease.",
                "A server granted it again too early. Leases are only safe if grants last as long as promised.");
        }
    }
}
