using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.Swim;

/// <summary>
/// The SWIM membership protocol: each period, every member probes a peer, directly and then through proxies, and
/// piggybacks updates on its messages.
/// </summary>
/// <param name="options">The group size and failure detection settings for SWIM.</param>
/// <remarks>
/// A. Das, I. Gupta, A. Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol",
/// DSN 2002, with the suspicion mechanism of section 4.2. Probing is round-robin, which bounds detection time as the
/// shuffled order of section 4.3 does. Messages carry the sender's full view, whereas the paper sends a few recent
/// changes. Not modeled: joining, and rejoining after being declared dead.
/// </remarks>
internal sealed class SwimNode(SwimOptions options)
    : INode<SwimMember, SwimMessage>, INarratedNode<SwimMember, SwimMessage>
{
    private const int PeriodTimer = 0;
    private const int AnswerTimer = 1;

    /// <summary>Each member has its own suspicion timer, whose ID is this plus the member's index.</summary>
    private const int FirstSuspicionTimer = 2;

    /// <summary>The group size and failure detection settings for SWIM.</summary>
    public SwimOptions Options { get; } = options.Validate();

    /// <summary>The invariant that no view has a higher incarnation for a member than the member itself.</summary>
    public static Property<ClusterState<SwimMember, SwimMessage>> KnowsOnlyWhatIs { get; } = new(
        "nobody knows of an incarnation before the member itself",
        PropertyKind.Always,
        state => HasNoFutureIncarnation(state.Nodes));

    /// <inheritdoc/>
    public SwimMember Start(int self, Effects<SwimMessage> effects)
    {
        effects.SetTimer(PeriodTimer, 0, Options.PeriodMicroseconds);
        return new(Sequence.Repeat(Options.Members, default(SwimView)), Period: 0, Target: -1, IsAnswered: false);
    }

    /// <inheritdoc/>
    public SwimMember On(int self, in SwimMember state, in Input<SwimMessage> input, Effects<SwimMessage> effects)
    {
        if (input.Kind == InputKind.Deliver)
        {
            var updated = MergeViews(self, state, input.Message.Views, effects);
            return OnMessage(self, updated, input.From, input.Message, effects);
        }

        return input.Timer switch
        {
            PeriodTimer => BeginPeriod(self, state, effects),
            AnswerTimer => AskProxies(self, state, effects),
            _ => OnSuspicionTimeout(state, input.Timer - FirstSuspicionTimer, effects),
        };
    }

    /// <inheritdoc/>
    public SwimMember Restart(int self, in SwimMember crashed, Effects<SwimMessage> effects)
    {
        effects.SetTimer(PeriodTimer, 0, Options.PeriodMicroseconds);
        var next = new SwimView(SwimStatus.Alive, crashed.Views[self].Incarnation + 1);
        return crashed with
        {
            Views = Sequence.Repeat(Options.Members, default(SwimView)).With(self, next),
            Target = -1,
        };
    }

    /// <inheritdoc/>
    public void AddTo(in SwimMember state, Fingerprint digest)
    {
        digest.Add(state.Period).Add(state.Target).Add(state.IsAnswered ? 1 : 0);
        Add(state.Views, digest);
    }

    /// <inheritdoc/>
    public void AddTo(in SwimMessage message, Fingerprint digest)
    {
        digest.Add((int)message.Kind).Add(message.Origin).Add(message.Target).Add(message.Period);
        Add(message.Views, digest);
    }

    /// <inheritdoc/>
    public Lane Lane(int self) => new(Name(self), "member");

    /// <inheritdoc/>
    public string Describe(in SwimMessage message) => message.Kind switch
    {
        SwimMessageKind.Ping => $"a ping for {Name(message.Origin)}",
        SwimMessageKind.Answer => $"the answer of {Name(message.Target)} for {Name(message.Origin)}",
        _ => $"the request to ping {Name(message.Target)}",
    };

    /// <inheritdoc/>
    public void Describe(int self, in SwimMember state, ICollection<StateChange> into)
    {
        into.Add(new StateChange("suspected", Names(state, SwimStatus.Suspected)));
        into.Add(new StateChange("dead", Names(state, SwimStatus.Dead)));
        into.Add(new StateChange(
            "incarnation", state.Views[self].Incarnation.ToString(CultureInfo.InvariantCulture)));
    }

    /// <inheritdoc/>
    public string DescribeTimer(int timer) => timer switch
    {
        PeriodTimer => "the period timer",
        AnswerTimer => "the answer timer",
        _ => $"the suspicion of {Name(timer - FirstSuspicionTimer)}",
    };

    private static bool HasNoFutureIncarnation(Sequence<SwimMember> members)
    {
        foreach (var observer in members)
        {
            for (var member = 0; member < observer.Views.Count; member++)
            {
                var ownView = members[member].Views[member];
                if (observer.Views[member].Incarnation > ownView.Incarnation)
                {
                    return false;
                }
            }
        }

        return true;
    }

    private static string Name(int member) => string.Create(CultureInfo.InvariantCulture, $"M{member + 1}");

    private static string Names(SwimMember state, SwimStatus status)
    {
        var names = state.Views.Index().Where(item => item.Item.Status == status).Select(item => Name(item.Index));
        var text = string.Join(' ', names);
        return text.Length > 0 ? text : "nobody";
    }

    private SwimMember OnSuspicionTimeout(SwimMember state, int member, Effects<SwimMessage> effects)
    {
        if (state.Views[member].Status != SwimStatus.Suspected)
        {
            return state;
        }

        return SetStatus(state, member, SwimStatus.Dead, effects);
    }

    private SwimMember BeginPeriod(int self, SwimMember state, Effects<SwimMessage> effects)
    {
        var after = state;
        var isProbeUnanswered = state.Target >= 0 && !state.IsAnswered;
        if (isProbeUnanswered && state.Views[state.Target].Status == SwimStatus.Alive)
        {
            after = SetStatus(state, state.Target, SwimStatus.Suspected, effects);
        }

        effects.SetTimer(PeriodTimer, Options.PeriodMicroseconds, Options.PeriodMicroseconds);
        var target = NextPeer(after, self, state.Target < 0 ? self : state.Target);
        after = after with { Period = state.Period + 1, Target = target, IsAnswered = false };
        if (target >= 0)
        {
            effects.SetTimer(AnswerTimer, Options.AnswerMicroseconds, Options.AnswerMicroseconds);
            effects.Send(target, new(SwimMessageKind.Ping, self, target, after.Period, after.Views));
        }

        return after;
    }

    private SwimMember AskProxies(int self, SwimMember state, Effects<SwimMessage> effects)
    {
        if (state.IsAnswered)
        {
            return state;
        }

        var proxy = state.Target;
        for (var asked = 0; asked < Options.Proxies; asked++)
        {
            proxy = NextPeer(state, self, proxy);
            if (proxy < 0 || proxy == state.Target)
            {
                break;
            }

            effects.Send(proxy, new(SwimMessageKind.AskToPing, self, state.Target, state.Period, state.Views));
        }

        return state;
    }

    private static SwimMember OnMessage(
        int self, SwimMember state, int from, in SwimMessage message, Effects<SwimMessage> effects)
    {
        switch (message.Kind)
        {
            case SwimMessageKind.Ping:
                effects.Send(from, message with { Kind = SwimMessageKind.Answer, Views = state.Views });
                return state;
            case SwimMessageKind.AskToPing:
                effects.Send(message.Target, message with { Kind = SwimMessageKind.Ping, Views = state.Views });
                return state;
            case SwimMessageKind.Answer when message.Origin != self:
                effects.Send(message.Origin, message with { Views = state.Views });
                return state;
            default:
                return message.Period == state.Period ? state with { IsAnswered = true } : state;
        }
    }

    /// <summary>Merges newer views, and refutes any suspicion of this member with a new incarnation.</summary>
    private SwimMember MergeViews(int self, SwimMember state, Sequence<SwimView> views, Effects<SwimMessage> effects)
    {
        for (var member = 0; member < views.Count; member++)
        {
            var received = views[member];
            if (member != self && received.Overrides(state.Views[member]))
            {
                state = state with { Views = state.Views.With(member, received) };
                state = SetStatus(state, member, received.Status, effects);
            }
            else if (member == self
                && received.Status == SwimStatus.Suspected
                && received.Incarnation >= state.Views[self].Incarnation)
            {
                effects.Note($"{Name(self)} is suspected, and begins incarnation {received.Incarnation + 1}.");
                state = state with { Views = state.Views.With(self, new(SwimStatus.Alive, received.Incarnation + 1)) };
            }
        }

        return state;
    }

    private SwimMember SetStatus(SwimMember state, int member, SwimStatus status, Effects<SwimMessage> effects)
    {
        var timer = FirstSuspicionTimer + member;
        if (status == SwimStatus.Suspected)
        {
            effects.SetTimer(timer, Options.SuspicionMicroseconds, Options.SuspicionMicroseconds);
        }
        else
        {
            effects.CancelTimer(timer);
        }

        return state with { Views = state.Views.With(member, state.Views[member] with { Status = status }) };
    }

    /// <summary>Returns the next peer in round-robin order that isn't dead, or -1.</summary>
    private int NextPeer(SwimMember state, int self, int after)
    {
        for (var step = 1; step <= Options.Members; step++)
        {
            var member = (after + step) % Options.Members;
            if (member != self && state.Views[member].Status != SwimStatus.Dead)
            {
                return member;
            }
        }

        return -1;
    }

    private static void Add(Sequence<SwimView> views, Fingerprint digest)
    {
        foreach (var view in views)
        {
            digest.Add((int)view.Status).Add(view.Incarnation);
        }
    }
}
