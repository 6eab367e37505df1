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

        var shown = new List<StateChange>();
        Calls.Node.Describe(lane, state.Servers[lane], shown);
        return shown;
    }

    public override void Begin(TraceWriter writer)
    {
        for (var i = 0; i < options.Servers; i++)
        {
            writer.AddEvent(i, $"{Name(i)} starts.");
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
        Enumerable.Range(0, options.Servers).Where(group.IsUp).SelectMany(server => group.Servers[server].Role switch
        {
            RaftRole.Leader => Others(server).Select(other => Copy(group, server, other)),
            RaftRole.Candidate => Others(server).Select(other => Ask(group, server, other)),
            _ => [Stand(group, server)],
        });

    private IEnumerable<int> Others(int server) => Enumerable.Range(0, options.Servers).Where(value => value != server);

    private GuardedCommand<RaftGroup> Copy(RaftGroup group, int leader, int follower)
    {
        var from = Name(leader);
        var to = Name(follower);
        var name = $"{from} copies its log to {to}";
        if ((group.IsUp(follower) ? WhyNotCopy(group, leader, follower) : $"{to} is down.") is { } refusal)
        {
            return Cannot(name, group, refusal);
        }

        var servers = Calls.Replicate(group.Servers, leader, follower);
        var log = servers[follower].Log;
        if (servers == group.Servers)
        {
            return Cannot(name, group, "It has the log and knows what is committed.");
        }

        return Can(name, group with { Servers = servers }, writer => writer.Call(leader, follower, (
            $"{from} sends {to} what it lacks, with commit index {group.Servers[leader].Commit}.",
            log.Equals(group.Servers[follower].Log) ? $"{to} has all of it." : $"{to} stores it: {log}.",
            $"{to} answers {from}.",
            servers[leader].Commit > group.Servers[leader].Commit
                ? $"{from} calls its log committed up to entry {servers[leader].Commit}."
                : $"{from} knows that {to} has its log.")));
    }

    private GuardedCommand<RaftGroup> Stand(RaftGroup group, int server)
    {
        var term = group.Servers[server].Term + 1;
        var name = $"{Name(server)} stands in term {term}";
        var refusal = WhyNotStand(group, server) ?? (term > lastTerm ? $"This model ends with term {lastTerm}."
            : term < lastTerm ? $"A majority has already voted in term {term}." : null);
        if (refusal is not null)
        {
            return Cannot(name, group, refusal);
        }

        return Can(
            name,
            group with { Servers = Calls.StartElection(group.Servers, server) },
            server,
            TraceEventKind.Timer);
    }

    private GuardedCommand<RaftGroup> Ask(RaftGroup group, int candidate, int voter)
    {
        var from = Name(candidate);
        var to = Name(voter);
        var servers = Calls.RequestVote(group.Servers, candidate, voter);
        var term = servers[candidate].Term;
        var log = group.Servers[voter].Log;
        var isGranted = servers[voter].VotedFor == candidate && servers[voter].Term == term;
        var name = isGranted ? $"{to} votes for {from}" : $"{to} refuses {from} its vote";
        var reason = servers[voter].VotedFor >= 0
            ? $"it has voted for {Name(servers[voter].VotedFor)}"
            : $"its log, {log}, is newer";
        var refusal = !group.IsUp(voter) ? $"{to} is down."
            : servers == group.Servers ? $"{char.ToUpperInvariant(reason[0])}{reason[1..]}." : null;
        if (refusal is not null)
        {
            return Cannot(name, group, refusal);
        }

        return Can(name, group with { Servers = servers }, writer => writer.Call(candidate, voter, (
            $"{from} asks {to} for its vote in term {term}.",
            isGranted ? $"{to}, with log {log}, votes for {from}." : $"{to} refuses: {reason}.",
            $"{to} answers {from}.",
            servers[candidate].Role == RaftRole.Leader
                ? $"{from} leads term {term}."
                : $"{from} waits for more.")));
    }
}
