using System.Numerics;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>
/// A register that is written once: the servers agree on one of the clients' values by single-decree Paxos. A read
/// before the decision is not answered.
/// </summary>
/// <param name="servers">The number of servers; from 1 to 63.</param>
/// <remarks>
/// L. Lamport, "Paxos Made Simple", ACM SIGACT News 32(4), 2001, section 2. The server that a client asks proposes; it
/// counts its own promise and acceptance without a message. All but the proposer's part of the state is durable.
/// </remarks>
public sealed class PaxosNode(int servers) : RegisterNode<PaxosServer, PaxosMessage>(servers)
{
    private readonly Sequence<Promise?> _noPromises = Sequence.Repeat<Promise?>(servers, null);

    /// <inheritdoc/>
    protected override PaxosServer StartServer(int self) =>
        new(Ballot: default, Proposal: null, _noPromises, Accepts: 0, Accepted: null, IsDecided: false);

    /// <inheritdoc/>
    protected override PaxosServer OnServer(
        int self,
        PaxosServer state,
        int from,
        in RegisterMessage<PaxosMessage> message,
        Effects<RegisterMessage<PaxosMessage>> effects)
    {
        if (state.IsDecided)
        {
            if (message.Kind == RegisterMessageKind.Get && state.Accepted is { } chosen)
            {
                effects.Send(from, ReadOf(message.Request, chosen.Proposal.Value));
            }

            return state;
        }

        return message.Kind switch
        {
            RegisterMessageKind.Put when state.Proposal is null =>
                Propose(self, state, new Proposal(message.Request, from, message.Value), effects),
            RegisterMessageKind.Internal => OnServer(self, state, from, message.Internal, effects),
            _ => state,
        };
    }

    /// <inheritdoc/>
    protected override PaxosServer RestartServer(PaxosServer crashed) =>
        crashed with { Proposal = null, Promises = _noPromises, Accepts = 0 };

    /// <inheritdoc/>
    protected override void AddServerTo(PaxosServer server, Fingerprint digest)
    {
        PaxosText.AddTo(server.Ballot, digest);
        PaxosText.AddTo(server.Proposal, digest);
        PaxosText.AddTo(server.Accepted, digest);
        digest.Add(unchecked((long)server.Accepts)).Add(server.IsDecided ? 1 : 0);
        foreach (var promise in server.Promises)
        {
            digest.Add(promise is null ? 0 : 1);
            PaxosText.AddTo(promise?.Accepted, digest);
        }
    }

    /// <inheritdoc/>
    protected override void AddInternalTo(in PaxosMessage message, Fingerprint digest)
    {
        digest.Add((int)message.Kind);
        PaxosText.AddTo(message.Ballot, digest);
        PaxosText.AddTo(message.Accepted, digest);
        PaxosText.AddTo(message.Proposal, digest);
    }

    /// <inheritdoc/>
    protected override string DescribeInternal(in PaxosMessage message) => PaxosText.DescribeMessage(message);

    /// <inheritdoc/>
    protected override void DescribeServer(PaxosServer server, ICollection<StateChange> into) =>
        PaxosText.DescribeState(server, into);

    /// <inheritdoc/>
    protected override string WhyIgnored(PaxosServer server, in RegisterMessage<PaxosMessage> message) =>
        PaxosText.WhyIgnored(server, message);

    private PaxosServer Propose(
        int self, PaxosServer state, Proposal proposal, Effects<RegisterMessage<PaxosMessage>> effects)
    {
        var ballot = new Ballot(state.Ballot.Round + 1, self);
        Broadcast(self, new PaxosMessage(PaxosMessageKind.Prepare, ballot, Accepted: null, Proposal: null), effects);
        return state with
        {
            Ballot = ballot,
            Proposal = proposal,
            Promises = _noPromises.With(self, new Promise(state.Accepted)),
            Accepts = 0,
        };
    }

    private PaxosServer OnServer(
        int self, PaxosServer state, int from, in PaxosMessage message, Effects<RegisterMessage<PaxosMessage>> effects)
    {
        switch (message.Kind)
        {
            case PaxosMessageKind.Prepare when message.Ballot.IsAfter(state.Ballot):
                effects.Send(from, ToServer(new(PaxosMessageKind.Prepared, message.Ballot, state.Accepted, null)));
                return state with { Ballot = message.Ballot };
            case PaxosMessageKind.Prepared when message.Ballot == state.Ballot && state.Proposal is not null:
                return OnPromise(self, state, from, new Promise(message.Accepted), effects);
            case PaxosMessageKind.Accept when !state.Ballot.IsAfter(message.Ballot):
                effects.Send(from, ToServer(new(PaxosMessageKind.Accepted, message.Ballot, null, null)));
                return state with { Ballot = message.Ballot, Accepted = new(message.Ballot, message.Proposal!.Value) };
            case PaxosMessageKind.Accepted when message.Ballot == state.Ballot && state.Proposal is not null:
                return OnAccepted(self, state, from, effects);
            case PaxosMessageKind.Decided:
                return state with
                {
                    Ballot = message.Ballot,
                    Accepted = new(message.Ballot, message.Proposal!.Value),
                    IsDecided = true,
                };
            default:
                return state;
        }
    }

    private PaxosServer OnPromise(
        int self, PaxosServer state, int from, Promise promise, Effects<RegisterMessage<PaxosMessage>> effects)
    {
        var promises = state.Promises.With(from, promise);
        var promiseCount = 0;
        AcceptedProposal? highest = null;
        foreach (var other in promises)
        {
            if (other is not null)
            {
                promiseCount++;
            }

            if (other?.Accepted is not { } accepted)
            {
                continue;
            }

            if (highest is null || !highest.Value.Ballot.IsAfter(accepted.Ballot))
            {
                highest = accepted;
            }
        }

        if (promiseCount != Majority)
        {
            return state with { Promises = promises };
        }

        // An accepted proposal may already be chosen, so the one with the highest ballot replaces this server's own.
        var proposal = highest?.Proposal ?? state.Proposal!.Value;
        Broadcast(self, new PaxosMessage(PaxosMessageKind.Accept, state.Ballot, Accepted: null, proposal), effects);
        return state with
        {
            Promises = promises,
            Proposal = proposal,
            Accepted = new(state.Ballot, proposal),
            Accepts = state.Accepts | (1UL << self),
        };
    }

    private PaxosServer OnAccepted(
        int self, PaxosServer state, int from, Effects<RegisterMessage<PaxosMessage>> effects)
    {
        var accepts = state.Accepts | (1UL << from);
        if (BitOperations.PopCount(accepts) != Majority)
        {
            return state with { Accepts = accepts };
        }

        var chosen = state.Proposal!.Value;
        Broadcast(self, new PaxosMessage(PaxosMessageKind.Decided, state.Ballot, Accepted: null, chosen), effects);
        effects.Send(chosen.Client, Written(chosen.Request));
        return state with { Accepts = accepts, IsDecided = true };
    }
}
