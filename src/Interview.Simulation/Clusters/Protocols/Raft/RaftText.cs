using Interview.Simulation.Traces;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Trace text for Raft states and messages.</summary>
internal sealed class RaftText(RaftOptions options)
{
    private const int MaxShownTerms = 12;

    public Lane Lane(int process) => new(Name(process), process < options.Servers ? "server" : "client");

    public string Name(int process) => process < options.Servers
        ? Text($"S{process + 1}")
        : Text($"C{process - options.Servers + 1}");

    public string DescribeMessage(RaftMessage message) => message switch
    {
        VoteRequest { IsTrial: true } sent => Text($"a question whether it would vote for it in term {sent.Term}"),
        VoteRequest sent =>
            Text($"RequestVote (term {sent.Term}, last index {sent.LastIndex}, last term {sent.LastTerm})"),
        VoteReply { IsTrial: true, IsGranted: true } sent => Text($"yes to a trial in term {sent.Term}"),
        VoteReply { IsTrial: true } sent => Text($"no to a trial in term {sent.Term}"),
        VoteReply { IsGranted: true } sent => Text($"a vote in term {sent.Term}"),
        VoteReply sent => Text($"a no vote in term {sent.Term}"),
        AppendRequest { Entries.Count: 0 } sent =>
            Text($"a heartbeat for term {sent.Term}, commit index {sent.Commit}"),
        AppendRequest sent => Text($"{Entries(sent)} with commit index {sent.Commit}"),
        AppendReply { IsAccepted: true } sent => Text($"an ack up to index {sent.Index}"),
        AppendReply sent => Text($"a rejection in term {sent.Term}"),
        ClientRequest { Command: var command } =>
            $"\"{DescribeCommand(command.Kind, command.Value)}\"{Serial(", serial", command.Serial)}",
        ClientReply sent => Text($"the result {sent.Value}{Serial(" for serial", sent.Serial)}"),
        ClientRefusal { Leader: >= 0 } sent => $"a hint that {Name(sent.Leader)} leads",
        ClientRefusal => "a note that it does not lead",
    };

    public void DescribeState(RaftProcess state, ICollection<StateChange> into)
    {
        if (state is RaftServer server)
        {
            into.Add(new StateChange("role", Role(server.Role)));
            into.Add(new StateChange("term", Text($"{server.Term}")));
            into.Add(new StateChange("vote", server.VotedFor < 0 ? "none" : Name(server.VotedFor)));
            into.Add(new StateChange("log", DescribeLog(server.Log)));
            into.Add(new StateChange("commit", Text($"{server.Commit}")));
            into.Add(new StateChange("value", Text($"{server.Register.Value}")));
        }
        else if (state is RaftClient client)
        {
            into.Add(new StateChange("done", Text($"{client.Done}")));
            into.Add(new StateChange("asks", Name(client.Target)));
        }
    }

    /// <summary>Describes an operation that's encoded as in <see cref="RaftCommand.Code"/>.</summary>
    public static string DescribeOperation(long operation)
    {
        var kind = (RaftCommandKind)(operation & 0b11);
        var value = operation >> 2;
        return DescribeCommand(kind, value);
    }

    public static string? WhyIgnored(RaftProcess state, in Input<RaftMessage> input) => (state, input.Message) switch
    {
        (RaftServer { HearsLeader: true }, VoteRequest) =>
            "It's still hearing from a leader, so it won't vote for another.",
        (RaftServer server, RaftServerMessage message) when message.Term < server.Term =>
            Text($"It's from term {message.Term}, and term {server.Term} has already started."),
        (RaftServer, VoteReply) => "It isn't a candidate in the election that this vote is for.",
        (RaftClient, _) => "It's waiting for a different response.",
        _ => null,
    };

    public static string DescribeFiring(int timer, string process) => timer switch
    {
        RaftNode.ElectionTimer => $"the election timer on {process} fires",
        RaftNode.HeartbeatTimer => $"the heartbeat timer on {process} fires",
        _ => $"{process} times out",
    };

    /// <summary>Formats a serial number after a prefix, or returns empty if deduplication is off.</summary>
    private string Serial(string prefix, int serial) => options.Deduplicate ? Text($"{prefix} {serial}") : string.Empty;

    /// <summary>Formats a log's terms, truncating a long log to its last entries.</summary>
    private static string DescribeLog(RaftLog log) => log.LastIndex switch
    {
        0 => "empty",
        <= MaxShownTerms => log.ToString(),
        _ => $"… {log.LastTerms(MaxShownTerms)}",
    };

    private static string DescribeCommand(RaftCommandKind kind, long value) => kind switch
    {
        RaftCommandKind.Write => Text($"write {value}"),
        RaftCommandKind.Add => Text($"add {value}"),
        RaftCommandKind.Read => "read",
        _ => "nothing",
    };

    private static string Role(RaftRole role) => role switch
    {
        RaftRole.Trial => "asks on trial",
        RaftRole.Candidate => "candidate",
        RaftRole.Leader => "leader",
        _ => "follower",
    };

    private static string Entries(AppendRequest request)
    {
        var first = request.PreviousIndex + 1;
        var last = request.PreviousIndex + request.Entries.Count;
        if (first == last)
        {
            return Text($"entry {first} of term {request.Entries[0].Term}");
        }

        var terms = string.Join(' ', request.Entries.Select(entry => entry.Term));
        return Text($"entries {first} to {last} of terms {terms}");
    }
}
