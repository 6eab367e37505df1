using System.Numerics;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>Raft, with one client that writes 1, 2, 3, and so on, and one that reads.</summary>
internal sealed partial class RaftSandbox(SandboxPlan plan, SandboxRun run) : SandboxSystem<RaftMessage>(plan, run)
{
    private readonly RaftServer[] _servers = new RaftServer[plan.Servers];
    private readonly RaftNode _node = new(new RaftOptions(plan.Servers)
    {
        ShortestTimeout = 900_000,
        LongestTimeout = 1_800_000,
        Heartbeat = 350_000,
        NoOpAtStart = true,
        Reads = plan.HasRule("local") ? ReadMode.Local : ReadMode.ReadIndex,
    });

    private Dictionary<int, int> _leadersByTerm = [];
    private int _latestTerm;
    private long _committedValue;
    private int _commitIndex;

    public override IReadOnlyList<string> Names { get; } = CreateNames("S", plan.Servers, "the writer", "the reader");

    public override string Score => $"{FormatCount(_saved, "write")} saved";

    public override void CopyFrom(SandboxSystem source)
    {
        var other = (RaftSandbox)source;
        other._servers.CopyTo(_servers, 0);
        _clients = Array.ConvertAll(other._clients, client => client.Clone());
        _leadersByTerm = [with(other._leadersByTerm)];
        _latestTerm = other._latestTerm;
        _committedValue = other._committedValue;
        _commitIndex = other._commitIndex;
        _saved = other._saved;
    }

    public override void Start(int self)
    {
        if (self >= Servers)
        {
            Run.SetTimer(self, ThinkTimer, shortestMs: 1500, longestMs: 2000);
            return;
        }

        _servers[self] = (RaftServer)_node.Start(self, Effects);
        ApplyEffects(self);
    }

    public override void Deliver(PendingEvent flight)
    {
        var self = flight.To;
        var message = (RaftMessage)flight.Message!;
        if (self >= Servers)
        {
            HandleReply(self, message);
            return;
        }

        if (message is VoteRequest request && Plan.HasRule("blind"))
        {
            // With the highest possible term, the candidate's log never looks out of date.
            message = request with { LastTerm = int.MaxValue };
        }
        else if (message is ClientRequest { Command: { Kind: RaftCommandKind.Write } write }
            && Plan.HasRule("early") && _servers[self].Role == RaftRole.Leader)
        {
            Run.Send(self, flight.From, new ClientReply(write.Serial, write.Value));
        }

        Step(self, CreateDelivery(flight.From, message));
    }

    public override void FireTimer(int self, int timer)
    {
        if (self < Servers)
        {
            Step(self, CreateTimerInput(self, timer));
        }
        else
        {
            HandleClientTimer(self, timer);
        }
    }

    public override void Restart(int self)
    {
        RaftProcess stored = Plan.HasRule("forget") ? _servers[self] with { VotedFor = -1 } : _servers[self];
        _servers[self] = (RaftServer)_node.Restart(self, stored, Effects);
        ApplyEffects(self);
    }

    public override NodeAppearance GetAppearance(int self)
    {
        if (self >= Servers)
        {
            return GetClientAppearance(self);
        }

        var server = _servers[self];
        var role = server.Role switch
        {
            RaftRole.Leader => "leader",
            RaftRole.Follower => "follower",
            _ => "candidate",
        };
        var look = new NodeAppearance(role, $"term {Format(server.Term)}", server.Term)
        {
            Leads = server.Role == RaftRole.Leader,
            Votes = BitOperations.PopCount(server.Votes),
        };
        return WithLog(look, server.Log.LastIndex, index =>
            new(FormatEntry(server.Log[index + 1]), server.Log[index + 1].Term, index < server.Commit));
    }

    public override MessageBadge GetBadge(PendingEvent flight) => flight.Message switch
    {
        VoteRequest request => new("vote request", "?", request.Term),
        VoteReply reply => reply.IsGranted ? new("vote", "✓", reply.Term) : new("refusal", "✕", reply.Term),
        AppendRequest { Entries.Count: > 0 } request =>
            new("log entry", FormatEntry(request.Entries[^1]), request.Term),
        AppendRequest request => new("heartbeat", Hue: request.Term),
        AppendReply reply => new("acknowledgment", Hue: reply.Term),
        ClientRequest { Command.Kind: RaftCommandKind.Read } => new("read", "?"),
        ClientRequest request => new("write", Format(request.Command.Value)),
        ClientReply reply => new("answer", flight.To == Servers ? "✓" : Format(reply.Value)),
        _ => new("redirect"),
    };

    public override string GetTimerName(int self, int timer)
    {
        if (self >= Servers)
        {
            return "request";
        }

        return timer == RaftNode.ElectionTimer ? "election" : "heartbeat";
    }

    public override string DescribeCrash(int self) =>
        _servers[self].Role == RaftRole.Leader && Enumerable.Range(0, Servers).Count(Run.IsUp) >= Majority
            ? "The others only notice the silence. Each waits a random time before it runs for leader: watch the rings."
            : Quorum;

    public override string DescribeRestart(int self) => Plan.HasRule("forget")
        ? "It still has its log, but it has forgotten its vote."
        : "It still has its log, its term, and its vote: they were on disk.";

    private static string FormatEntry(RaftEntry entry) =>
        entry.Command.Kind == RaftCommandKind.NoOp ? "·" : Format(entry.Command.Value);

    private void Step(int self, Input<RaftMessage> input)
    {
        var before = _servers[self];
        var after = (RaftServer)_node.On(self, before, input, Effects);
        _servers[self] = after;
        ApplyEffects(self);
        if (after.Role == RaftRole.Leader && before.Role != RaftRole.Leader)
        {
            RecordElection(self, after.Term);
        }
        else if (after.Role == RaftRole.Candidate && after.Term != before.Term)
        {
            Run.Narrate(
                $"{Names[self]} hasn't heard from a leader, and runs for term {Format(after.Term)}.",
                $"It votes for itself, and needs {Format(Majority)} of {Format(Servers)} votes.");
        }
        else if (before.Role == RaftRole.Leader && after.Role != RaftRole.Leader)
        {
            Run.ClearLeader(self);
            Run.Narrate(
                $"{Names[self]} steps down.", $"It has seen term {Format(after.Term)}, and the later term wins.");
        }

        if (after.Commit > _commitIndex)
        {
            _commitIndex = after.Commit;
            _committedValue = after.Register.Value;
            CheckSaved();
        }
    }

    private void RecordElection(int self, int term)
    {
        if (!_leadersByTerm.TryAdd(term, self))
        {
            Run.ReportViolation(
                "One leader per term",
                $"Term {Format(term)} has two leaders: {Names[_leadersByTerm[term]]} and {Names[self]}.",
                "A server forgot its vote and voted again. Now each leader can overwrite what the other saved.");
        }
        else if (term > _latestTerm)
        {
            _latestTerm = term;
            Run.SetLeader(self, term);
            var stale = Enumerable.Range(0, Servers)
                .Where(node => node != self && Run.IsUp(node) && _servers[node].Role == RaftRole.Leader)
                .ToList();
            var why = stale.Count > 0
                ? $"{Names[stale[0]]} still thinks it's the leader, but it can't get a majority anymore."
                : $"It got {Format(Majority)} of {Format(Servers)} votes. Its heartbeats reset the others' timers.";
            Run.Narrate($"{Names[self]} leads term {Format(term)}.", why);
            CheckSaved();
        }
    }

    /// <summary>The writer counts up, so a log has every saved write if it has the last one.</summary>
    private void CheckSaved()
    {
        var leader = _leadersByTerm[_latestTerm];
        var log = _servers[leader].Log;
        var lacksCommittedEntry = log.LastIndex < _commitIndex;
        while (log.LastIndex > 0 && log[log.LastIndex].Command.Kind == RaftCommandKind.NoOp)
        {
            log = log.UpTo(log.LastIndex - 1);
        }

        var last = log.LastIndex == 0 ? 0 : log[log.LastIndex].Command.Value;
        var saved = Math.Max(_saved, _committedValue);
        if (last < saved || lacksCommittedEntry)
        {
            var cause = Plan.HasRule("early")
                ? "The old leader answered before a majority had a copy."
                : "Voters must refuse a candidate whose log is behind their own.";
            Run.ReportViolation(
                "Saved writes survive",
                last < saved ? $"Write {Format(saved)} was saved, and now it's gone." : "A committed entry is gone.",
                $"{Names[leader]} leads now, and doesn't have it. {cause}");
        }
    }
}
