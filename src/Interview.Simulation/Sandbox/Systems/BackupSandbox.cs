using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.PrimaryBackup;
using Interview.Simulation.Sandbox.Runs;

using Monitor = Interview.Simulation.Clusters.Protocols.PrimaryBackup.Monitor;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>A primary that waits for one backup, a monitor that replaces it, and a client that keeps writing.</summary>
internal sealed class BackupSandbox(SandboxPlan plan, SandboxRun run) : SandboxSystem<ReplicationMessage>(plan, run)
{
    private const int WriteTimer = 0;
    private const int SuspicionTimer = 2;
    private const int SuspicionMs = 1200;

    private readonly ReplicationProcess[] _states = new ReplicationProcess[plan.Servers + 2];
    private readonly HashSet<int> _saved = [];
    private readonly PrimaryBackupNode _node = new(new ReplicationOptions(plan.Servers)
    {
        Acknowledgement = plan.HasRule("async") ? Acknowledgement.Asynchronous : Acknowledgement.SemiSynchronous,
        Heard = plan.HasRule("any") ? 1 : null,
        IsFenced = !plan.HasRule("unfenced"),
        Writes = int.MaxValue,
        WriteMicroseconds = 900_000,
        HeartbeatMicroseconds = 400_000,
        SuspicionMicroseconds = SuspicionMs * 1000,
        MaxFailovers = int.MaxValue,
    });

    public override IReadOnlyList<string> Names { get; } = CreateNames("S", plan.Servers, "M", "the writer");

    public override string Score => $"{FormatCount(_saved.Count, "write")} saved";

    private int MonitorIndex => Servers;

    private int WriterIndex => Servers + 1;

    private Monitor MonitorState => (Monitor)_states[MonitorIndex];

    public override void CopyFrom(SandboxSystem source)
    {
        var other = (BackupSandbox)source;
        other._states.CopyTo(_states, 0);
        _saved.UnionWith(other._saved);
    }

    public override void Start(int self)
    {
        _states[self] = _node.Start(self, Effects);
        ApplyEffects(self);
        if (self == 0)
        {
            Run.SetLeader(self, hue: 1);
            Run.Narrate(
                "S1 is the primary.", "It ships its log to the backups. The monitor, M, listens for heartbeats.");
        }
    }

    public override void Deliver(PendingEvent flight)
    {
        var message = (ReplicationMessage)flight.Message!;
        if (message.Kind == ReplicationMessageKind.Sealed && flight.Tag != MonitorState.Epoch)
        {
            return;
        }

        Step(flight.To, CreateDelivery(flight), message.Epoch);
        if (message.Kind == ReplicationMessageKind.Written)
        {
            _saved.Add(message.Number);
            CheckSaved([message.Number]);
        }
        else if (message.Kind == ReplicationMessageKind.Heartbeat && NeedsRedirectTo(flight.From))
        {
            var moved = new ReplicationMessage(ReplicationMessageKind.Moved, MonitorState.Epoch, MonitorState.Primary);
            Run.Send(MonitorIndex, WriterIndex, moved);
        }
    }

    public override void FireTimer(int self, int timer)
    {
        Step(self, CreateTimerInput(self, timer), epoch: 0);
        if (self == MonitorIndex)
        {
            // The library's monitor asks once. This one tries again if an answer is missing.
            Run.SetTimer(self, SuspicionTimer, SuspicionMs, SuspicionMs);
            var why = Plan.HasRule("any")
                ? "It will promote the first backup that answers."
                : "It waits for every other server to answer: any of them may have the only copy of a saved write.";
            Run.Narrate(
                $"M suspects {Names[MonitorState.Primary]}, and starts epoch {Format(MonitorState.Epoch)}.", why);
        }
    }

    public override void Restart(int self)
    {
        _states[self] = _node.Restart(self, _states[self], Effects);
        if (self == MonitorIndex)
        {
            Run.SetTimer(self, SuspicionTimer, SuspicionMs, SuspicionMs);
        }
    }

    public override NodeAppearance GetAppearance(int self) => _states[self] switch
    {
        Replica replica => WithLog(
            new(replica.IsPrimary ? "primary" : "backup", $"epoch {Format(replica.Epoch)}", replica.Epoch + 1)
            {
                Leads = replica.IsPrimary,
            },
            replica.Log.Count,
            index => new(Format(replica.Log[index]), replica.LogEpoch + 1, _saved.Contains(replica.Log[index]))),
        ReplicationClient client => new("client", GetClientLabel(client)),
        Monitor => new("monitor", "monitor"),
    };

    public override MessageBadge GetBadge(PendingEvent flight)
    {
        var (kind, epoch, number, log) = (ReplicationMessage)flight.Message!;
        return kind switch
        {
            ReplicationMessageKind.Write => new("write", Format(number)),
            ReplicationMessageKind.Written => new("answer", "✓"),
            ReplicationMessageKind.Ship => new("log", log.Count == 0 ? "" : Format(log[^1]), epoch + 1),
            ReplicationMessageKind.Holds => new("acknowledgment", Hue: epoch + 1),
            ReplicationMessageKind.Refuse => new("refusal", "✕", epoch + 1),
            ReplicationMessageKind.Heartbeat => new("heartbeat", Hue: epoch + 1),
            ReplicationMessageKind.Seal => new("new epoch", "?", epoch + 1),
            ReplicationMessageKind.Sealed => new("log length", Format(number), epoch + 1),
            ReplicationMessageKind.Promote => new("promotion", "★", epoch + 1),
            _ => new("redirect"),
        };
    }

    public override string GetTimerName(int self, int timer) =>
        timer switch { WriteTimer => "write", SuspicionTimer => "suspicion", _ => "heartbeat" };

    public override string DescribeCrash(int self) => _states[self] switch
    {
        Replica { IsPrimary: true } => "Writes fail until the monitor's timer runs out and it promotes a backup.",
        Replica => "The primary continues as long as one backup answers.",
        Monitor or ReplicationClient => "Writes continue, but nothing can replace the primary now.",
    };

    public override string DescribeRestart(int self) =>
        self < Servers ? "It still has its log, and it starts as a backup." : "It listens for heartbeats again.";

    private bool NeedsRedirectTo(int server) =>
        server == MonitorState.Primary && ((ReplicationClient)_states[WriterIndex]).Target != server;

    private string GetClientLabel(ReplicationClient client)
    {
        if (client.Sent == 0)
        {
            return "writer";
        }

        return _saved.Contains(client.Sent) ? $"{Format(client.Sent)} saved" : $"write {Format(client.Sent)} …";
    }

    private void Step(int self, Input<ReplicationMessage> input, int epoch)
    {
        var before = _states[self];
        var after = _node.On(self, before, input, Effects);
        _states[self] = after;
        ApplyEffects(self, epoch);
        if (before is not Replica { IsPrimary: false } || after is not Replica { IsPrimary: true } primary)
        {
            return;
        }

        Run.SetLeader(self, primary.Epoch + 1);
        Run.Narrate($"{Names[self]} is the new primary.", "Its log replaces the logs of the others.");
        CheckSaved(_saved);
        if (!ReplicationSafety.HasOnePrimary(_states.Where((_, node) => Run.IsUp(node))))
        {
            Run.ReportViolation(
                "One primary per epoch",
                "Two primaries accept writes: a split brain.",
                "The old one was only cut off. Without a new epoch, the backups can't tell which one to obey.");
        }
    }

    private void CheckSaved(IEnumerable<int> writes)
    {
        var log = ((Replica)_states[MonitorState.Primary]).Log.Items;
        var lost = writes.Where(write => log.LastIndexOf(write) < 0).DefaultIfEmpty().Max();
        if (lost > 0)
        {
            Run.ReportViolation(
                "Saved writes survive",
                $"Write {Format(lost)} was saved, and now it's gone.",
                $"The monitor promoted {Names[MonitorState.Primary]}, which never got it.");
        }
    }
}
