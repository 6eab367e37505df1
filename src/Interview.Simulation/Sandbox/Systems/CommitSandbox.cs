using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>Two-phase commit, one transaction after the other. All of them need the same row on each server.</summary>
internal sealed class CommitSandbox(SandboxPlan plan, SandboxRun run) : SandboxSystem<CommitMessage>(plan, run)
{
    /// <summary>Each transaction has the protocol's three timers, plus one that starts the next transaction.</summary>
    private const int TimersPerTransaction = 4;
    private const int SendTimer = 0;
    private const int VoteTimer = 1;
    private const int DecisionTimer = 2;
    private const int NextTransactionTimer = 3;

    private const int CoordinatorIndex = 0;

    private const int CoordinatorHue = 1;
    private const int AbortHue = 4;
    private const int InDoubtHue = 6;
    private const int CommitHue = 7;

    private readonly List<CommitProcess?[]> _transactions = [];

    /// <summary>The last transaction for which each server took the lock.</summary>
    private readonly int[] _locked = new int[plan.Servers];
    private readonly HashSet<int> _committed = [];
    private readonly CommitNode _node = new(new CommitOptions(plan.Servers - 1)
    {
        StepMicroseconds = 80_000,
        PatienceMicroseconds = 900_000,
        AskMicroseconds = 1_600_000,
    });

    public override IReadOnlyList<string> Names { get; } = ["C", .. CreateNames("S", plan.Servers - 1)];

    public override string Score => $"{Format(_committed.Count)} committed";

    public override bool HasLink(int first, int other) => first == CoordinatorIndex || other == CoordinatorIndex;

    public override void CopyFrom(SandboxSystem source)
    {
        var other = (CommitSandbox)source;
        _transactions.AddRange(other._transactions.Select(processes => processes.ToArray()));
        other._locked.CopyTo(_locked, 0);
        _committed.UnionWith(other._committed);
    }

    public override void Start(int self)
    {
        if (self == CoordinatorIndex)
        {
            Begin();
        }
    }

    public override void Deliver(PendingEvent flight)
    {
        var self = flight.To;
        var number = flight.Tag;
        if (_transactions[number][self] is null)
        {
            if (IsInDoubt(self))
            {
                _transactions[number][self] = new Participant(ParticipantPhase.Aborted);
            }
            else
            {
                _transactions[number][self] = _node.Start(self, Effects);
                _locked[self] = number;
            }
        }

        Step(self, number, CreateDelivery(flight));
    }

    public override void FireTimer(int self, int timer)
    {
        var number = timer / TimersPerTransaction;
        var kind = timer % TimersPerTransaction;
        if (kind == NextTransactionTimer)
        {
            Begin();
        }
        else if (kind == DecisionTimer && Plan.HasRule("guess"))
        {
            Step(self, number, CreateDelivery(CoordinatorIndex, new(CommitMessageKind.Decide, CommitDecision.Abort)));
        }
        else
        {
            Step(self, number, CreateTimerInput(self, kind));
            if (kind == DecisionTimer)
            {
                Run.Narrate(
                    $"{Names[self]} is in doubt, and asks the coordinator.",
                    "It voted yes, so it can neither commit nor abort on its own. It keeps its locks and waits.");
            }
        }
    }

    public override void Restart(int self)
    {
        var number = self == CoordinatorIndex ? _transactions.Count - 1 : _locked[self];
        var crashed = _transactions[number][self];
        if (crashed is null)
        {
            return;
        }

        var losesLog = self == CoordinatorIndex && Plan.HasRule("forget");
        var stored = losesLog ? new Coordinator(Promised: 0, LoggedIn: -1, CommitDecision.None) : crashed;
        ApplyTransition(self, number, before: null, _node.Restart(self, stored, Effects));
    }

    public override NodeAppearance GetAppearance(int self)
    {
        var look = self == CoordinatorIndex
            ? new NodeAppearance("coordinator", $"txn {Format(_transactions.Count)}", CoordinatorHue) { Leads = true }
            : GetParticipantAppearance(self);
        return WithLog(look, _transactions.Count, number => _transactions[number][self] switch
        {
            Coordinator { Outcome: CommitDecision.Commit } or Participant { Phase: ParticipantPhase.Committed } =>
                new("✓", CommitHue, Full: true),
            Coordinator { Outcome: CommitDecision.Abort } or Participant { Phase: ParticipantPhase.Aborted } =>
                new("✕", AbortHue, Full: true),
            Participant { IsInDoubt: true } => new("?", InDoubtHue, Full: false),
            _ => new("", Hue: 0, Full: false),
        });
    }

    public override MessageBadge GetBadge(PendingEvent flight) => (CommitMessage)flight.Message! switch
    {
        { Kind: CommitMessageKind.Prepare } => new("prepare request", "?", CoordinatorHue),
        { Kind: CommitMessageKind.Yes } => new("yes vote", "yes", InDoubtHue),
        { Kind: CommitMessageKind.No } => new("no vote", "no", AbortHue),
        { Kind: CommitMessageKind.Ask } => new("question", "?", InDoubtHue),
        { Decision: CommitDecision.Commit } => new("commit", "✓", CommitHue),
        _ => new("abort", "✕", AbortHue),
    };

    public override string GetTimerName(int self, int timer) =>
        (timer % TimersPerTransaction) switch
        {
            SendTimer => "send",
            VoteTimer => "vote",
            DecisionTimer => "decision",
            _ => "next transaction",
        };

    public override string DescribeCrash(int self) => self == CoordinatorIndex
        ? "Each server that has voted yes is stuck with its locks until the coordinator is back."
        : "A commit needs every vote, so new transactions abort until it's back.";

    public override string DescribeRestart(int self) => self == CoordinatorIndex
        ? "It looks for a decision in its log."
        : "A yes vote is on its disk, and still binds it.";

    private bool IsInDoubt(int self) => _transactions[_locked[self]][self] is Participant { IsInDoubt: true };

    private NodeAppearance GetParticipantAppearance(int self) =>
        IsInDoubt(self) ? new("participant", "locked", InDoubtHue) : new("participant", "free");

    private void Begin()
    {
        var number = _transactions.Count;
        _transactions.Add(new CommitProcess?[Servers]);
        ApplyTransition(CoordinatorIndex, number, before: null, _node.Start(CoordinatorIndex, Effects));
        Run.Narrate(
            $"The coordinator starts transaction {Format(number + 1)}.",
            "It asks each server to prepare. A server that votes yes locks its row and waits for the decision.");
    }

    private void Step(int self, int number, Input<CommitMessage> input)
    {
        var before = _transactions[number][self]!;
        ApplyTransition(self, number, before, _node.On(self, before, input, Effects));
    }

    private void ApplyTransition(int self, int number, CommitProcess? before, CommitProcess after)
    {
        _transactions[number][self] = after;
        ApplyEffects(self, number, number * TimersPerTransaction);
        var wasDecided = before is Coordinator { Outcome: not CommitDecision.None };
        if (!wasDecided && after is Coordinator { Outcome: not CommitDecision.None } coordinator)
        {
            var timer = (number * TimersPerTransaction) + NextTransactionTimer;
            Run.SetTimer(CoordinatorIndex, timer, shortestMs: 1300, longestMs: 1900);
            RecordDecision(number, coordinator.Outcome);
        }
        else if (after is Participant { HoldsLocks: false }
            && !CommitSafety.AllAgree(_transactions[number].OfType<CommitProcess>()))
        {
            Run.ReportViolation(
                "All commit, or all abort",
                $"Transaction {Format(number + 1)} is committed on one server and aborted on another.",
                Plan.HasRule("guess")
                    ? "A server voted yes, heard nothing, and aborted. The decision was to commit."
                    : "The coordinator forgot that it had decided to commit, and told the rest to abort.");
        }
    }

    private void RecordDecision(int number, CommitDecision decision)
    {
        if (decision == CommitDecision.Commit)
        {
            _committed.Add(number);
            Run.Narrate(
                $"Transaction {Format(number + 1)} commits.",
                "Every server voted yes. The coordinator logs the decision, then tells them one by one.");
        }
        else
        {
            _committed.Remove(number);
            Run.Narrate(
                $"Transaction {Format(number + 1)} aborts.",
                "The coordinator has no record of a yes from every server.");
        }
    }
}
