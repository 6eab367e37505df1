using System.Collections.Concurrent;
using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using RaftState = Interview.Simulation.Clusters.ClusterState<
    Interview.Simulation.Clusters.Protocols.Raft.RaftProcess, Interview.Simulation.Clusters.Protocols.Raft.RaftMessage>;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Tries every order of one term's election among three <see cref="RaftNode"/>s, with one fault.</summary>
/// <param name="PersistsVote">Whether a vote survives a restart.</param>
public sealed record ElectionCheck(bool PersistsVote, ElectionFault Fault)
{
    public const int Servers = 3;
    public const int Term = 5;

    private const int FirstCandidate = 0;
    private const int Voter = 1;
    private const int SecondCandidate = 2;

    private static readonly ConcurrentDictionary<ElectionCheck, bool> Results = [];

    /// <summary>Whether any order ends with two leaders in the term.</summary>
    public bool FindsTwoLeaders() => Results.GetOrAdd(this, check => check.Search());

    /// <summary>Plays one order: two servers ask the third for its vote, and the fault strikes in between.</summary>
    public ImmutableArray<ElectionStep> PlayExample()
    {
        var recorder = new ElectionRecorder(new ClusterRun<RaftProcess, RaftMessage>(CreateCluster()));
        recorder.Take(new(ClusterActionKind.FireTimer, FirstCandidate, RaftNode.ElectionTimer));
        recorder.Take(new(ClusterActionKind.FireTimer, SecondCandidate, RaftNode.ElectionTimer));
        var request = recorder.FindMessage(FirstCandidate, Voter)!.Value;
        recorder.Take(new(ClusterActionKind.Duplicate, Voter, FirstCandidate, request.Digest));
        recorder.AskForVote(FirstCandidate, Voter);

        // Only the actions that the fault's budget allows have an effect.
        recorder.Take(new(ClusterActionKind.Crash, Voter));
        recorder.Take(new(ClusterActionKind.Restart, Voter));

        // By default, the partition with a server's index isolates that server.
        recorder.Take(new(ClusterActionKind.Partition, Process: 0, Other: SecondCandidate));
        recorder.AskForVote(FirstCandidate, Voter);
        recorder.AskForVote(SecondCandidate, Voter);
        return [.. recorder.Steps];
    }

    private bool Search()
    {
        var oneLeader = RaftSafety.Properties[0];
        var options = new ExploreOptions { StopAtViolation = true, Threads = 1 };
        var system = new WithoutReplication(CreateCluster());
        var verdict = Explorer.Search(system, [oneLeader], options, CancellationToken.None).OrThrow().Verdicts[0];
        if (!verdict.IsViolated && !verdict.IsProved)
        {
            throw new InvalidOperationException("The search ended before it had tried every order.");
        }

        return verdict.IsViolated;
    }

    private ClusterSystem<RaftProcess, RaftMessage> CreateCluster()
    {
        var options = new RaftOptions(Servers)
        {
            PersistsVote = PersistsVote,
            Begin = [.. Enumerable.Repeat(new RaftServer(Term - 1, VotedFor: -1, RaftLog.Empty), Servers)],
        };
        var faults = Fault switch
        {
            ElectionFault.Restart => new FaultBudget(Crash: 1),
            ElectionFault.Split => new FaultBudget(Partition: 1),
            ElectionFault.Duplicate => new FaultBudget(Duplicate: 1),
            _ => FaultBudget.None,
        };
        return new(new RaftNode(options), new ClusterOptions(Servers, Network.Unordered) { Faults = faults })
        {
            Within = IsWithinElection,
        };
    }

    /// <summary>
    /// Limits the search to one term, because later terms are unbounded and can't add a leader to this one. With no
    /// fault, it also allows only one candidate.
    /// </summary>
    private bool IsWithinElection(RaftState state)
    {
        for (var index = 0; index < Servers; index++)
        {
            var server = (RaftServer)state.Nodes[index];
            var isRival = index != FirstCandidate && server.VotedFor == index;
            if (server.Term > Term || (isRival && Fault == ElectionFault.None))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Leaves out a leader's heartbeats. They never end, and can only make a candidate give up.</summary>
    private sealed class WithoutReplication(ClusterSystem<RaftProcess, RaftMessage> cluster)
        : ISystem<RaftState, ClusterAction>
    {
        public RaftState Initial => cluster.Initial;

        public void Enabled(in RaftState state, ICollection<ClusterAction> into)
        {
            var actions = new List<ClusterAction>();
            cluster.Enabled(state, actions);
            foreach (var action in actions)
            {
                if (!IsReplication(state, action))
                {
                    into.Add(action);
                }
            }
        }

        public bool TryApply(in RaftState state, in ClusterAction action, out RaftState next) =>
            cluster.TryApply(state, action, out next);

        public ulong Fingerprint(in RaftState state) => state.Digest;

        public int BytesOf(in RaftState state) => cluster.BytesOf(state);

        private static bool IsReplication(RaftState state, ClusterAction action) =>
            action is { Kind: ClusterActionKind.FireTimer, Other: RaftNode.HeartbeatTimer }
            || state.InFlight.Any(envelope => envelope.Digest == action.Digest && envelope.Message is AppendRequest);
    }
}

/// <summary>What can happen in an election. With any fault, several servers can be candidates.</summary>
public enum ElectionFault
{
    /// <summary>Only one server times out.</summary>
    None,

    /// <summary>Several servers time out, and nothing else goes wrong.</summary>
    Rivals,

    /// <summary>A server crashes, and can restart.</summary>
    Restart,

    /// <summary>A server is cut off from the others, and can reconnect.</summary>
    Split,

    /// <summary>A message is delivered twice.</summary>
    Duplicate,
}

/// <summary>An action, the message that it delivers, and the state after it.</summary>
public sealed record ElectionStep(ClusterAction Action, RaftMessage? Message, RaftState After);
