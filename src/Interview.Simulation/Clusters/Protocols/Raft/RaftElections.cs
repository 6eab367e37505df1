using System.Numerics;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Raft leader election: timeouts, votes, and pre-votes.</summary>
internal sealed class RaftElections(RaftOptions options, RaftReplication replication)
{
    /// <summary>Handles an election timeout.</summary>
    public RaftServer TimeOut(int self, RaftServer server, long at, Effects<RaftMessage> effects)
    {
        if (server.Role == RaftRole.Leader)
        {
            return server;
        }

        if (server.HearsLeader)
        {
            // The minimum timeout has passed, so the server can now vote for others. It campaigns after the remainder.
            effects.SetTimer(RaftNode.ElectionTimer, 0, options.LongestTimeout - options.ShortestTimeout);
            return server with { HearsLeader = false };
        }

        if (options.PreVote && options.Servers > 1)
        {
            return StartPreVote(self, server, effects);
        }

        return StartElection(self, server, at, effects);
    }

    /// <summary>Starts the election timer.</summary>
    public RaftServer Wait(RaftServer server, Effects<RaftMessage> effects)
    {
        RaftReplication.SetElectionTimer(options, server.HearsLeader, effects);
        return server;
    }

    /// <summary>Handles a vote request.</summary>
    public RaftServer OnVoteRequest(RaftStep step, RaftServer server, VoteRequest request)
    {
        if (request.IsTrial)
        {
            return OnPreVoteRequest(step, server, request);
        }

        if (server.HearsLeader && request.Term > server.Term)
        {
            return server;
        }

        if (request.Term > server.Term)
        {
            server = replication.StepDown(server, request.Term, step.Effects);
        }

        var canVoteForSender = server.VotedFor == -1 || server.VotedFor == step.From;
        var isGranted = request.Term == server.Term
            && canVoteForSender
            && RaftRules.IsUpToDate(server.Log, request.LastTerm, request.LastIndex);
        step.Effects.Send(step.From, new VoteReply(server.Term, isGranted, IsTrial: false));
        if (!isGranted)
        {
            return server;
        }

        step.Effects.SetTimer(RaftNode.ElectionTimer, options.ShortestTimeout, options.LongestTimeout);
        return server.VotedFor == step.From ? server : server with { VotedFor = step.From };
    }

    /// <summary>Handles a vote reply.</summary>
    public RaftServer OnVoteReply(RaftStep step, RaftServer server, VoteReply reply)
    {
        var expectedRole = reply.IsTrial ? RaftRole.Trial : RaftRole.Candidate;
        var electionTerm = reply.IsTrial ? server.Term + 1 : server.Term;
        var isRefusedFromLaterTerm = !reply.IsGranted && reply.Term > server.Term;
        if (reply.Term > electionTerm || isRefusedFromLaterTerm)
        {
            return replication.StepDown(server, reply.Term, step.Effects);
        }

        if (!reply.IsGranted || server.Role != expectedRole || reply.Term != electionTerm)
        {
            return server;
        }

        var votes = server.Votes | Bit(step.From);
        if (votes == server.Votes)
        {
            return server;
        }

        server = server with { Votes = votes };
        if (!IsMajority(votes))
        {
            return server;
        }

        if (reply.IsTrial)
        {
            return StartElection(step.Self, server, step.At, step.Effects);
        }

        return replication.BecomeLeader(step.Self, server, step.At, step.Effects);
    }

    private static RaftServer OnPreVoteRequest(RaftStep step, RaftServer server, VoteRequest request)
    {
        var hasLeader = server.HearsLeader || server.Role == RaftRole.Leader;
        var isGranted = request.Term > server.Term
            && !hasLeader
            && RaftRules.IsUpToDate(server.Log, request.LastTerm, request.LastIndex);
        var term = isGranted ? request.Term : server.Term;
        step.Effects.Send(step.From, new VoteReply(term, isGranted, IsTrial: true));
        return server;
    }

    private RaftServer StartPreVote(int self, RaftServer server, Effects<RaftMessage> effects)
    {
        RequestVotes(self, server, server.Term + 1, isTrial: true, effects);
        return server with { Role = RaftRole.Trial, Votes = Bit(self), Leader = -1 };
    }

    private RaftServer StartElection(int self, RaftServer server, long at, Effects<RaftMessage> effects)
    {
        var candidate = server with
        {
            Term = server.Term + 1,
            VotedFor = self,
            Role = RaftRole.Candidate,
            Votes = Bit(self),
            Leader = -1,
        };
        RequestVotes(self, candidate, candidate.Term, isTrial: false, effects);
        if (IsMajority(candidate.Votes))
        {
            return replication.BecomeLeader(self, candidate, at, effects);
        }

        return candidate;
    }

    private void RequestVotes(int self, RaftServer server, int term, bool isTrial, Effects<RaftMessage> effects)
    {
        effects.SetTimer(RaftNode.ElectionTimer, options.ShortestTimeout, options.LongestTimeout);
        var request = new VoteRequest(term, server.Log.LastTerm, server.Log.LastIndex, isTrial);
        for (var other = 0; other < options.Servers; other++)
        {
            if (other != self)
            {
                effects.Send(other, request);
            }
        }
    }

    private bool IsMajority(uint votes) => BitOperations.PopCount(votes) >= RaftRules.Majority(options.Servers);

    private static uint Bit(int server) => 1u << server;
}
