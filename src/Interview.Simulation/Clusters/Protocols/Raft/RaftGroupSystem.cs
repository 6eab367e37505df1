using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>A Raft model that takes one RPC per step, up to a maximum term. See <see cref="RaftCalls"/>.</summary>
/// <param name="options">The group's settings, with the initial states in <see cref="RaftOptions.Begin"/>.</param>
/// <param name="lastTerm">The last term in which an election can start.</param>
internal abstract class RaftGroupSystem(RaftOptions options, int lastTerm) : GuardedSystem<RaftGroup>(
    [
        .. Enumerable.Range(0, options.Servers).Select(i => new Lane(Name(i), "server")),
        new Lane("C1", "client"),
    ])
{
    protected RaftCalls Calls { get; } = new(options);

    protected int Client => options.Servers;

    public override IEnumerable<StateChange> Shown(RaftGroup state, int lane)
    {
        if (lane == Client)
        {
            return [new("answered", state.IsAnswered ? "yes" : "no")];
        }

        var variables = new List<StateChange>();
        Calls.Node.Describe(lane, state.Servers[lane], variables);
        return variables;
    }

    public override void Begin(TraceWriter writer)
    {
        for (var i = 0; i < options.Servers; i++)
        {
            writer.AddEvent(i, $"{Name(i)} starts.");
            writer.MarkRoutine();
            if (!Initial.IsUp(i))
            {
                writer.AddEvent(i, TraceEventKind.Crash, $"{Name(i)} is down.");
            }
        }
    }

    protected static string Name(int server) => $"S{server + 1}";

    /// <summary>Returns why a leader can't replicate to a follower now, or null if it can.</summary>
    protected abstract string? WhyNotCopy(RaftGroup group, int leader, int follower);

    /// <summary>Returns why a server can't start an election now, or null if it can.</summary>
    protected abstract string? WhyNotStand(RaftGroup group, int server);

    /// <summary>Returns the replication and election commands of the live servers.</summary>
    protected IEnumerable<GuardedCommand<RaftGroup>> ListRpcCommands(RaftGroup group) =>
        Enumerable.Range(0, options.Servers).Where(group.IsUp).SelectMany(server => ListCommandsOf(group, server));

    private static void NarrateCopy(
        TraceWriter writer, Sequence<RaftServer> before, Sequence<RaftServer> after, int leader, int follower)
    {
        var from = Name(leader);
        var to = Name(follower);
        var log = after[follower].Log;
        var request = $"{from} copies its log to {to}.";
        var handling = log.Equals(before[follower].Log) ? $"{to} already has all of it." : $"{to} stores it: {log}.";
        var outcome = after[leader].Commit > before[leader].Commit
            ? $"{from} commits its log up to entry {after[leader].Commit}."
            : $"{from} knows that {to} has its log.";
        writer.Call(leader, follower, (request, handling, $"{to} answers {from}.", outcome));
    }

    private IEnumerable<GuardedCommand<RaftGroup>> ListCommandsOf(RaftGroup group, int server) =>
        group.Servers[server].Role switch
        {
            RaftRole.Leader => Others(server).Select(other => CopyLog(group, server, other)),
            RaftRole.Candidate => Others(server).Select(other => AskForVote(group, server, other)),
            _ => [StartElection(group, server)],
        };

    private IEnumerable<int> Others(int server) => Enumerable.Range(0, options.Servers).Where(other => other != server);

    private GuardedCommand<RaftGroup> CopyLog(RaftGroup group, int leader, int follower)
    {
        var name = $"{Name(leader)} copies its log to {Name(follower)}";
        if (!group.IsUp(follower))
        {
            return Cannot(name, group, $"{Name(follower)} is down.", leader);
        }

        if (WhyNotCopy(group, leader, follower) is { } refusal)
        {
            return Cannot(name, group, refusal, leader);
        }

        var servers = Calls.Replicate(group.Servers, leader, follower);
        if (servers == group.Servers)
        {
            return Cannot(name, group, "It has the log and knows what is committed.", leader);
        }

        return Can(
            name,
            group with { Servers = servers },
            writer => NarrateCopy(writer, group.Servers, servers, leader, follower));
    }

    private string? WhyNotInTerm(int term)
    {
        if (term > lastTerm)
        {
            return $"This model ends with term {lastTerm}.";
        }

        return term < lastTerm ? $"A majority has already voted in term {term}." : null;
    }

    private GuardedCommand<RaftGroup> StartElection(RaftGroup group, int server)
    {
        var term = group.Servers[server].Term + 1;
        var name = $"{Name(server)} starts an election for term {term}";
        var refusal = WhyNotStand(group, server) ?? WhyNotInTerm(term);
        if (refusal is not null)
        {
            return Cannot(name, group, refusal, server);
        }

        return Can(
            name,
            group with { Servers = Calls.StartElection(group.Servers, server) },
            server,
            TraceEventKind.Timer);
    }

    private GuardedCommand<RaftGroup> AskForVote(RaftGroup group, int candidate, int voter)
    {
        var from = Name(candidate);
        var to = Name(voter);
        var servers = Calls.RequestVote(group.Servers, candidate, voter);
        var term = servers[candidate].Term;
        var log = group.Servers[voter].Log;
        var isGranted = servers[voter].VotedFor == candidate && servers[voter].Term == term;
        var name = isGranted ? $"{to} votes for {from}" : $"{to} denies {from} its vote";
        var reason = servers[voter].VotedFor >= 0
            ? $"it has voted for {Name(servers[voter].VotedFor)}"
            : $"its log, {log}, is newer";
        if (!group.IsUp(voter))
        {
            return Cannot(name, group, $"{to} is down.", voter);
        }

        if (servers == group.Servers)
        {
            return Cannot(name, group, $"{char.ToUpperInvariant(reason[0])}{reason[1..]}.", voter);
        }

        return Can(name, group with { Servers = servers }, writer =>
        {
            var request = $"{from} asks {to} for its vote in term {term}.";
            var handling = isGranted ? $"{to}, with log {log}, votes for {from}." : $"{to} refuses: {reason}.";
            var isElected = servers[candidate].Role == RaftRole.Leader;
            var outcome = isElected ? $"{from} leads term {term}." : $"{from} needs more votes.";
            writer.Call(candidate, voter, (request, handling, $"{to} answers {from}.", outcome), label: "vote");
        });
    }
}
