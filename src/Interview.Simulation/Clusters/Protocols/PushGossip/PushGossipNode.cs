using System.Globalization;
using System.Runtime.InteropServices;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.PushGossip;

/// <summary>
/// A push gossip protocol: each period, every informed member sends the rumor and round number to one random peer.
/// </summary>
/// <remarks>
/// A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987, section 1.3, with members
/// that never stop pushing. Periods start with the run, so if messages take less than a period, rounds match
/// <see cref="Formulas.Detection.Gossip"/>. Peers are derived from the seed because handlers must be pure. Member state
/// is durable.
/// </remarks>
public sealed class PushGossipNode : INode<GossipMember, int>, INarratedNode<GossipMember, int>
{
    private const int RoundTimer = 0;

    private readonly int _members;
    private readonly long _period;
    private readonly ulong _seed;

    /// <summary>Creates a group in which only member 0 knows the rumor.</summary>
    /// <param name="members">The number of members; from 2 to 64.</param>
    /// <param name="periodMicroseconds">The time between two rounds, in microseconds; at least 1.</param>
    /// <param name="seed">The random seed for peer selection.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public PushGossipNode(int members, long periodMicroseconds, ulong seed)
    {
        if (members is < 2 or > 64)
        {
            throw new ArgumentOutOfRangeException(nameof(members), members, "Must be from 2 to 64.");
        }

        if (periodMicroseconds < 1)
        {
            throw new ArgumentOutOfRangeException(
                nameof(periodMicroseconds), periodMicroseconds, "Must be at least 1.");
        }

        _members = members;
        _period = periodMicroseconds;
        _seed = seed;
    }

    /// <inheritdoc/>
    public GossipMember Start(int self, Effects<int> effects)
    {
        effects.SetTimer(RoundTimer, _period, _period);
        return new GossipMember(Knows: self == 0, Round: 0);
    }

    /// <inheritdoc/>
    public GossipMember On(int self, in GossipMember state, in Input<int> input, Effects<int> effects)
    {
        if (input.Kind == InputKind.Deliver)
        {
            return state with { Knows = true };
        }

        effects.SetTimer(RoundTimer, _period, _period);
        if (state.Knows)
        {
            effects.Send(Target(self, state.Round), state.Round + 1);
        }

        return state with { Round = state.Round + 1 };
    }

    /// <inheritdoc/>
    public GossipMember Restart(int self, in GossipMember crashed, Effects<int> effects)
    {
        effects.SetTimer(RoundTimer, _period, _period);
        return crashed;
    }

    /// <inheritdoc/>
    public void AddTo(in GossipMember state, Fingerprint digest) => digest.Add(state.Knows ? 1 : 0).Add(state.Round);

    /// <inheritdoc/>
    public void AddTo(in int message, Fingerprint digest) => digest.Add(message);

    /// <inheritdoc/>
    public Lane Lane(int self) => new(string.Create(CultureInfo.InvariantCulture, $"M{self + 1}"), "member");

    /// <inheritdoc/>
    public string Describe(in int message) =>
        string.Create(CultureInfo.InvariantCulture, $"the rumour of round {message}");

    /// <inheritdoc/>
    public void Describe(int self, in GossipMember state, ICollection<StateChange> into) =>
        into.Add(new StateChange("knows", state.Knows ? "yes" : "no"));

    /// <inheritdoc/>
    public string DescribeTimer(int timer) => "the timer of the round";

    /// <inheritdoc/>
    public string WhyIgnored(int self, in GossipMember state, in Input<int> input) =>
        $"{Lane(self).Id} already knows the rumor.";

    /// <summary>Picks a peer uniformly at random, excluding the sender.</summary>
    private int Target(int self, int round)
    {
        var roundSeed = new Fingerprint().Add((long)_seed).Add(self).Add(round).Value;
        var drawn = new Xoshiro256(roundSeed).Below(_members - 1);
        return drawn < self ? drawn : drawn + 1;
    }
}

/// <summary>The state of a gossip group member.</summary>
/// <param name="Knows">Whether the member has received the rumor.</param>
/// <param name="Round">The number of elapsed periods.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct GossipMember(bool Knows, int Round);
