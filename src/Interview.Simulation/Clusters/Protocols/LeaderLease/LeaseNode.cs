using System.Globalization;
using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.LeaderLease;

/// <summary>A leader lease protocol: one process at a time holds the lease and can serve reads locally.</summary>
/// <param name="options">The lease protocol's process counts, lease duration, and clock drift bound.</param>
/// <remarks>
/// C. Gray, D. Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency", SOSP
/// 1989, sections 2 and 5, with a majority of grantors. A holder times the lease from its request and a grantor from
/// its grant, so the holder's lease expires first if drift is within bounds. An untimed search has no such ordering and
/// finds two holders, which shows that safety depends on clocks. Not modeled: early renewal and release.
/// </remarks>
internal sealed class LeaseNode(LeaseOptions options)
    : INode<LeaseProcess, LeaseMessage>, INarratedNode<LeaseProcess, LeaseMessage>
{
    private const int RetryTimer = 0;
    private const int ExpiryTimer = 1;

    /// <summary>The grants value that marks a finished round.</summary>
    private const ulong RoundEnded = ulong.MaxValue;

    /// <summary>The lease protocol's process counts, lease duration, and clock drift bound.</summary>
    public LeaseOptions Options { get; } = options.Validate();

    /// <summary>The invariant that at most one process believes it holds the lease.</summary>
    public static Property<ClusterState<LeaseProcess, LeaseMessage>> IsExclusive { get; } =
        new("at most one holds the lease", PropertyKind.Always, state => Holding(state.Nodes) <= 1);

    /// <summary>Returns the number of processes that believe they hold the lease.</summary>
    /// <param name="processes">The states of all processes.</param>
    public static int Holding(IEnumerable<LeaseProcess> processes) =>
        processes.Count(process => process is LeaseHolder { IsHolding: true });

    /// <inheritdoc/>
    public LeaseProcess Start(int self, Effects<LeaseMessage> effects)
    {
        if (self < Options.Grantors)
        {
            return new LeaseGrantor(LeaseGrantor.Nobody);
        }

        effects.SetTimer(RetryTimer, 0, Options.RetryMicroseconds);
        return new LeaseHolder(Round: 0, Grants: 0, IsHolding: false);
    }

    /// <inheritdoc/>
    public LeaseProcess On(
        int self, in LeaseProcess state, in Input<LeaseMessage> input, Effects<LeaseMessage> effects) =>
        (state, input.Kind) switch
        {
            (LeaseGrantor grantor, InputKind.Deliver) => Grant(grantor, input.From, input.Message, effects),

            // A grantor's only timer is the expiry of its promise.
            (LeaseGrantor, _) => new LeaseGrantor(LeaseGrantor.Nobody),
            (LeaseHolder holder, InputKind.Deliver) => CountGrant(holder, input.From, input.Message),
            (LeaseHolder holder, _) when input.Timer == RetryTimer => RequestLease(holder, effects),
            (LeaseHolder holder, _) => EndRound(holder, effects),
        };

    /// <inheritdoc/>
    public LeaseProcess Restart(int self, in LeaseProcess crashed, Effects<LeaseMessage> effects)
    {
        if (crashed is LeaseHolder holder)
        {
            // The crash lost the timer that limits the lease, so grants for that round must no longer count.
            return EndRound(holder, effects);
        }

        if (!Options.WaitsAfterCrash)
        {
            return new LeaseGrantor(LeaseGrantor.Nobody);
        }

        effects.SetTimer(ExpiryTimer, Options.LengthMicroseconds, Options.LengthMicroseconds);
        return new LeaseGrantor(LeaseGrantor.Unknown);
    }

    /// <inheritdoc/>
    public void AddTo(in LeaseProcess state, Fingerprint digest)
    {
        if (state is LeaseHolder node)
        {
            digest.Add(node.Round).Add(unchecked((long)node.Grants)).Add(node.IsHolding ? 1 : 0);
        }
        else
        {
            digest.Add(((LeaseGrantor)state).Promised);
        }
    }

    /// <inheritdoc/>
    public void AddTo(in LeaseMessage message, Fingerprint digest) =>
        digest.Add(message.IsGrant ? 1 : 0).Add(message.Round);

    /// <inheritdoc/>
    public Lane Lane(int self) => self < Options.Grantors
        ? new(string.Create(CultureInfo.InvariantCulture, $"G{self + 1}"), "grantor")
        : new(string.Create(CultureInfo.InvariantCulture, $"S{self - Options.Grantors + 1}"), "would-be leader");

    /// <inheritdoc/>
    public string Describe(in LeaseMessage message) =>
        message.IsGrant ? "a promise of the lease" : "a request for the lease";

    /// <inheritdoc/>
    public void Describe(int self, in LeaseProcess state, ICollection<StateChange> into) => into.Add(state switch
    {
        LeaseHolder node => new StateChange("leads", node.IsHolding ? "yes" : "no"),
        LeaseGrantor { Promised: >= 0 } node => new StateChange("promised to", Lane(node.Promised).Id),
        LeaseGrantor { Promised: LeaseGrantor.Nobody } => new StateChange("promised to", "nobody"),
        LeaseGrantor => new StateChange("promised to", "unknown"),
    });

    /// <inheritdoc/>
    public string DescribeTimer(int timer) => timer == RetryTimer ? "the retry timer" : "the lease timer";

    private LeaseGrantor Grant(LeaseGrantor state, int from, in LeaseMessage message, Effects<LeaseMessage> effects)
    {
        if (state.Promised != LeaseGrantor.Nobody && state.Promised != from)
        {
            return state;
        }

        effects.SetTimer(ExpiryTimer, Options.LengthMicroseconds, Options.LengthMicroseconds);
        effects.Send(from, message with { IsGrant = true });
        return new LeaseGrantor(from);
    }

    private LeaseHolder CountGrant(LeaseHolder state, int from, in LeaseMessage message)
    {
        if (message.Round != state.Round || state.Grants == RoundEnded)
        {
            return state;
        }

        var grants = state.Grants | (1UL << from);
        return state with { Grants = grants, IsHolding = BitOperations.PopCount(grants) >= Options.Majority };
    }

    private LeaseHolder RequestLease(LeaseHolder state, Effects<LeaseMessage> effects)
    {
        for (var grantor = 0; grantor < Options.Grantors; grantor++)
        {
            effects.Send(grantor, new(IsGrant: false, state.Round + 1));
        }

        effects.SetTimer(ExpiryTimer, Options.UsableMicroseconds, Options.UsableMicroseconds);
        return new(state.Round + 1, Grants: 0, IsHolding: false);
    }

    /// <summary>Ends the round, so that late grants are ignored.</summary>
    private LeaseHolder EndRound(LeaseHolder state, Effects<LeaseMessage> effects)
    {
        effects.SetTimer(RetryTimer, 0, Options.RetryMicroseconds);
        return state with { Grants = RoundEnded, IsHolding = false };
    }
}
