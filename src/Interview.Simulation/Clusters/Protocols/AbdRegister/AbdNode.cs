using System.Globalization;
using System.Numerics;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.AbdRegister;

/// <summary>
/// The ABD leaderless, linearizable register, available while a majority is up. Reads and writes both query a majority
/// for the latest version, then store a version on a majority.
/// </summary>
/// <param name="servers">The number of servers; from 1 to 63.</param>
/// <remarks>
/// H. Attiya, A. Bar-Noy, D. Dolev, "Sharing Memory Robustly in Message-Passing Systems", JACM 42(1), 1995; with
/// multiple writers as in N. Lynch, A. Shvartsman, FTCS 1997. The server that receives a request coordinates both
/// phases. The version and value are durable, but the phase isn't.
/// </remarks>
internal sealed class AbdNode(int servers) : RegisterNode<AbdServer, AbdMessage>(servers)
{
    /// <inheritdoc/>
    protected override AbdServer StartServer(int self) =>
        new(new Sequencer(Clock: 0, self), RegisterValue.Empty, Phase: null);

    /// <inheritdoc/>
    protected override AbdServer OnServer(
        int self,
        AbdServer state,
        int from,
        in RegisterMessage<AbdMessage> message,
        Effects<RegisterMessage<AbdMessage>> effects) => message.Kind switch
        {
            RegisterMessageKind.Put =>
                Begin(self, state, new(message.Request, from, Write: message.Value, Responses: []), effects),
            RegisterMessageKind.Get =>
                Begin(self, state, new(message.Request, from, Write: null, Responses: []), effects),
            RegisterMessageKind.Internal => OnServer(self, state, from, message.Internal, effects),
            _ => state,
        };

    /// <inheritdoc/>
    protected override AbdServer RestartServer(AbdServer crashed) => crashed with { Phase = null };

    /// <inheritdoc/>
    protected override void AddServerTo(AbdServer server, Fingerprint digest)
    {
        AddTo(new AbdResponse(server.Sequencer, server.Value), digest);
        digest.Add(server.Phase?.Request ?? -1).Add(server.Phase?.Client ?? -1);
        if (server.Phase is AbdQuery query)
        {
            digest.Add(query.Write ?? -1);
            foreach (var response in query.Responses)
            {
                digest.Add(response is null ? 0 : 1);
                AddTo(response ?? default, digest);
            }
        }
        else if (server.Phase is AbdRecord record)
        {
            digest.Add(record.Read ?? -1).Add(unchecked((long)record.Acknowledged));
        }
    }

    /// <inheritdoc/>
    protected override void AddInternalTo(in AbdMessage message, Fingerprint digest)
    {
        digest.Add((int)message.Kind).Add(message.Request);
        AddTo(message.Version, digest);
    }

    /// <inheritdoc/>
    protected override string DescribeInternal(in AbdMessage message) => message.Kind switch
    {
        AbdMessageKind.Query => "a question for its version",
        AbdMessageKind.QueryAnswer => $"its version {Text(message.Version)}",
        AbdMessageKind.Record => $"version {Text(message.Version)} to store",
        _ => "an acknowledgement",
    };

    /// <inheritdoc/>
    protected override void DescribeServer(AbdServer server, ICollection<StateChange> into)
    {
        into.Add(new StateChange("version", Text(new AbdResponse(server.Sequencer, server.Value))));
        var phase = server.Phase switch { AbdQuery => "asks", AbdRecord => "hands over", _ => "none" };
        into.Add(new StateChange("phase", phase));
    }

    /// <inheritdoc/>
    protected override string WhyIgnored(AbdServer server, in RegisterMessage<AbdMessage> message) =>
        message.Kind == RegisterMessageKind.Internal
            ? "The server already has a majority of responses for that request."
            : "The server is busy with another request.";

    private static string Text(AbdResponse version) => string.Create(
        CultureInfo.InvariantCulture, $"{version.Sequencer.Clock}.{version.Sequencer.Server + 1} = {version.Value}");

    private static void AddTo(in AbdResponse version, Fingerprint digest) =>
        digest.Add(version.Sequencer.Clock).Add(version.Sequencer.Server).Add(version.Value);

    private AbdServer Begin(
        int self, AbdServer state, AbdQuery query, Effects<RegisterMessage<AbdMessage>> effects)
    {
        if (state.Phase is not null)
        {
            return state;
        }

        Broadcast(self, new AbdMessage(AbdMessageKind.Query, query.Request, default), effects);
        var ownVersion = new AbdResponse(state.Sequencer, state.Value);
        var responses = Sequence.Repeat<AbdResponse?>(Servers, null).With(self, ownVersion);
        return state with { Phase = query with { Responses = responses } };
    }

    private AbdServer OnServer(
        int self, AbdServer state, int from, in AbdMessage message, Effects<RegisterMessage<AbdMessage>> effects)
    {
        switch (message.Kind)
        {
            case AbdMessageKind.Query:
                var version = new AbdResponse(state.Sequencer, state.Value);
                effects.Send(from, ToServer(new(AbdMessageKind.QueryAnswer, message.Request, version)));
                return state;
            case AbdMessageKind.QueryAnswer when state.Phase is AbdQuery query && query.Request == message.Request:
                return OnQueryAnswer(self, state, query, from, message.Version, effects);
            case AbdMessageKind.Record:
                effects.Send(from, ToServer(new(AbdMessageKind.RecordAnswer, message.Request, default)));
                return state.Adopt(message.Version.Sequencer, message.Version.Value);
            case AbdMessageKind.RecordAnswer when state.Phase is AbdRecord record && record.Request == message.Request:
                return OnRecordAnswer(state, record, from, effects);
            default:
                return state;
        }
    }

    private AbdServer OnQueryAnswer(
        int self,
        AbdServer state,
        AbdQuery query,
        int from,
        AbdResponse answer,
        Effects<RegisterMessage<AbdMessage>> effects)
    {
        var responses = query.Responses.With(from, answer);
        var responseCount = 0;
        var newest = answer;
        foreach (var response in responses)
        {
            if (response is not { } known)
            {
                continue;
            }

            responseCount++;
            if (known.Sequencer.IsAfter(newest.Sequencer))
            {
                newest = known;
            }
        }

        if (responseCount != Majority)
        {
            return state with { Phase = query with { Responses = responses } };
        }

        var toStore = query.Write is { } value
            ? new AbdResponse(new Sequencer(newest.Sequencer.Clock + 1, self), value)
            : newest;
        Broadcast(self, new AbdMessage(AbdMessageKind.Record, query.Request, toStore), effects);
        char? read = query.Write is null ? toStore.Value : null;
        return state.Adopt(toStore.Sequencer, toStore.Value) with
        {
            Phase = new AbdRecord(query.Request, query.Client, read, 1UL << self),
        };
    }

    private AbdServer OnRecordAnswer(
        AbdServer state, AbdRecord record, int from, Effects<RegisterMessage<AbdMessage>> effects)
    {
        var acknowledged = record.Acknowledged | (1UL << from);
        if (acknowledged == record.Acknowledged)
        {
            return state;
        }

        if (BitOperations.PopCount(acknowledged) != Majority)
        {
            return state with { Phase = record with { Acknowledged = acknowledged } };
        }

        var reply = record.Read is { } value ? ReadOf(record.Request, value) : Written(record.Request);
        effects.Send(record.Client, reply);
        return state with { Phase = null };
    }
}
