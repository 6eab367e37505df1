using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.Paxos;

/// <summary>
/// Single-decree Paxos with separate acceptors and two proposers, starting mid-run. Some acceptors have accepted
/// proposer 1's value X in round 1, and some have then promised round 2 to proposer 2, whose value is Y. Their replies
/// and the remaining round 1 requests are in flight.
/// </summary>
/// <remarks>
/// L. Lamport, "Paxos Made Simple", ACM SIGACT News 32(4), 2001, section 2.2. Acceptors send explicit rejections, an
/// optimization in the paper. A rejected proposer starts a higher round only if dueling is enabled (section 2.4).
/// Acceptors are processes 0 to n - 1, and proposers are n and n + 1. Proposer 1 uses odd rounds.
/// </remarks>
internal sealed class SynodNode : INode<SynodProcess, SynodMessage>, INarratedNode<SynodProcess, SynodMessage>
{
    /// <summary>The value of proposer 1.</summary>
    public const char X = 'X';

    /// <summary>The value of proposer 2.</summary>
    public const char Y = 'Y';

    private const int RetryTimer = 0;

    private readonly SynodOptions _options;

    /// <summary>Creates the protocol with the given starting state and rules.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A number in the options is out of range.</exception>
    public SynodNode(SynodOptions options)
    {
        options.Check();
        _options = options;
    }

    /// <summary>The process index of proposer 1, which equals the number of acceptors.</summary>
    public int FirstProposer => _options.Acceptors;

    /// <summary>The process index of proposer 2.</summary>
    public int SecondProposer => _options.Acceptors + 1;

    /// <summary>The total number of processes.</summary>
    public int Processes => _options.Acceptors + 2;

    /// <inheritdoc/>
    public SynodProcess Start(int self, Effects<SynodMessage> effects)
    {
        if (self == FirstProposer)
        {
            var alreadyAccepted = (1UL << _options.AcceptedBy) - 1;
            var others = _options.AllAcceptors & ~alreadyAccepted;
            Send(others, new SynodMessage(SynodMessageKind.Accept, Round: 1, AcceptedRound: 0, X), effects);
            return SynodProcess.Proposer(round: 1, X) with { IsAccepting = true };
        }

        if (self == SecondProposer)
        {
            return SynodProcess.Proposer(round: 2, Y);
        }

        return StartAcceptor(self, effects);
    }

    /// <inheritdoc/>
    public SynodProcess On(
        int self, in SynodProcess state, in Input<SynodMessage> input, Effects<SynodMessage> effects)
    {
        if (input.Kind == InputKind.Timer)
        {
            return SendPrepare(state, effects);
        }

        return self < _options.Acceptors
            ? OnAcceptor(state, input.From, input.Message, effects)
            : OnProposer(state, input.From, input.Message, effects);
    }

    /// <inheritdoc/>
    /// <remarks>Acceptor state is durable. A crashed proposer stops participating.</remarks>
    public SynodProcess Restart(int self, in SynodProcess crashed, Effects<SynodMessage> effects) =>
        self < _options.Acceptors ? crashed : crashed with { Round = 0 };

    /// <inheritdoc/>
    public void AddTo(in SynodProcess state, Fingerprint digest) => SynodText.AddTo(state, digest);

    /// <inheritdoc/>
    public void AddTo(in SynodMessage message, Fingerprint digest) =>
        digest.Add((int)message.Kind).Add(message.Round).Add(message.AcceptedRound).Add(message.Value);

    /// <inheritdoc/>
    public Lane Lane(int self)
    {
        if (self < _options.Acceptors)
        {
            return new(((char)('A' + self)).ToString(), "acceptor");
        }

        return new(self == FirstProposer ? "P1" : "P2", "proposer");
    }

    /// <inheritdoc/>
    public string Describe(in SynodMessage message) => SynodText.DescribeMessage(message);

    /// <inheritdoc/>
    public string Label(in SynodMessage message) => SynodText.GetLabel(message);

    /// <inheritdoc/>
    public void Describe(int self, in SynodProcess state, ICollection<StateChange> into) =>
        SynodText.DescribeState(self < _options.Acceptors, state, into);

    /// <inheritdoc/>
    public string DescribeTimer(int timer) => "the back-off timer";

    /// <inheritdoc/>
    public string WhyIgnored(int self, in SynodProcess state, in Input<SynodMessage> input) =>
        SynodText.WhyIgnored(state, input.Message);

    private static SynodProcess OnAcceptor(
        in SynodProcess state, int from, SynodMessage message, Effects<SynodMessage> effects)
    {
        var isPrepare = message.Kind == SynodMessageKind.Prepare;
        if (message.Round < state.Round || (isPrepare && message.Round == state.Round))
        {
            effects.Send(from, new SynodMessage(SynodMessageKind.Refused, message.Round, state.Round, state.Value));
            return state;
        }

        if (isPrepare)
        {
            effects.Send(
                from, new SynodMessage(SynodMessageKind.Promise, message.Round, state.AcceptedRound, state.Value));
            return state with { Round = message.Round };
        }

        effects.Send(from, message with { Kind = SynodMessageKind.Accepted });
        return state with { Round = message.Round, AcceptedRound = message.Round, Value = message.Value };
    }

    private static void Send(ulong acceptors, SynodMessage message, Effects<SynodMessage> effects)
    {
        for (var i = 0; acceptors >> i != 0; i++)
        {
            if (Includes(acceptors, i))
            {
                effects.Send(i, message);
            }
        }
    }

    private static bool Includes(ulong acceptors, int acceptor) => (acceptors & (1UL << acceptor)) != 0;

    private static SynodProcess WithReplyFrom(in SynodProcess state, int acceptor) =>
        state with { Heard = state.Heard | (1UL << acceptor) };

    /// <summary>Skips a round, because the two proposers use alternate rounds.</summary>
    private static SynodProcess WithNextRound(in SynodProcess state) =>
        state with { Round = state.Round + 2, Heard = 0, IsAccepting = false };

    private SynodProcess StartAcceptor(int self, Effects<SynodMessage> effects)
    {
        var state = new SynodProcess(
            Round: 0,
            AcceptedRound: 0,
            Value: SynodProcess.NoValue,
            Heard: 0,
            IsAccepting: false,
            Chosen: SynodProcess.NoValue);
        if (self < _options.AcceptedBy)
        {
            effects.Send(FirstProposer, new SynodMessage(SynodMessageKind.Accepted, Round: 1, AcceptedRound: 0, X));
            state = state with { Round = 1, AcceptedRound = 1, Value = X };
        }

        if (Includes(_options.Answering, self))
        {
            effects.Send(
                SecondProposer, new SynodMessage(SynodMessageKind.Promise, Round: 2, state.AcceptedRound, state.Value));
            state = state with { Round = 2 };
        }

        return state;
    }

    private SynodProcess OnProposer(
        in SynodProcess state, int from, SynodMessage message, Effects<SynodMessage> effects)
    {
        if (message.Round != state.Round || state.Chosen != SynodProcess.NoValue)
        {
            return state;
        }

        switch (message.Kind)
        {
            case SynodMessageKind.Promise when !state.IsAccepting:
                return OnPromise(WithReplyFrom(state, from), message, effects);
            case SynodMessageKind.Accepted when state.IsAccepting:
                return OnAccepted(WithReplyFrom(state, from), effects);
            case SynodMessageKind.Refused when _options.Duel && _options.BackOff:
                effects.SetTimer(RetryTimer, shortestMicroseconds: 1_000, longestMicroseconds: 50_000);
                return WithNextRound(state);
            case SynodMessageKind.Refused when _options.Duel:
                return SendPrepare(WithNextRound(state), effects);
            default:
                return state;
        }
    }

    private SynodProcess SendPrepare(in SynodProcess state, Effects<SynodMessage> effects)
    {
        var isMajority = BitOperations.PopCount(_options.Answering) >= _options.Majority;
        var acceptors = isMajority ? _options.Answering : _options.AllAcceptors;
        var prepare = new SynodMessage(SynodMessageKind.Prepare, state.Round, AcceptedRound: 0, SynodProcess.NoValue);
        Send(acceptors, prepare, effects);
        return state;
    }

    private SynodProcess OnPromise(in SynodProcess state, SynodMessage promise, Effects<SynodMessage> effects)
    {
        var next = state;
        if (_options.Adopts && promise.AcceptedRound > state.AcceptedRound)
        {
            next = state with { AcceptedRound = promise.AcceptedRound, Value = promise.Value };
        }

        if (BitOperations.PopCount(next.Heard) < _options.Majority)
        {
            return next;
        }

        effects.Note($"A majority has promised: {next.Value} is proposed in round {next.Round}.");
        effects.NameNote("proposes");
        Send(next.Heard, new SynodMessage(SynodMessageKind.Accept, next.Round, AcceptedRound: 0, next.Value), effects);
        return next with { Heard = 0, IsAccepting = true };
    }

    private SynodProcess OnAccepted(in SynodProcess state, Effects<SynodMessage> effects)
    {
        if (BitOperations.PopCount(state.Heard) < _options.Majority)
        {
            return state;
        }

        effects.Note($"{state.Value} is chosen: a majority has accepted it in round {state.Round}.");
        effects.NameNote("decides");
        return state with { Chosen = state.Value };
    }
}
