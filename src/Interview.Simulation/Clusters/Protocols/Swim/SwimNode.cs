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
public sealed class SwimNode(SwimOptions options)
    : INode<SwimMember, SwimMessage>, INarratedNode<SwimMember, SwimMessage>
{
    private const int Period = 0;
    private const int Answer = 1;
    private const int Suspicion = 2;

    /// <summary>The group size and failure detection settings for SWIM.</summary>
    public SwimOptions Options { get; } = options.Validate();

    /// <summary>The invariant that no view has a higher incarnation for a member than the member itself.</summary>
    public static Property<ClusterState<SwimMember, SwimMessage>> KnowsOnlyWhatIs { get; } = new(
        "nobody knows of an incarnation before the member itself",
        PropertyKind.Always,
        state => state.Nodes.All(node => node.Views.Index().All(view =>
            view.Item.Incarnation <= state.Nodes[view.Index].Views[view.Index].Incarnation)));

    /// <inheritdoc/>
    public SwimMember Start(int self, Effects<SwimMessage> effects)
    {
        effects.SetTimer(Period, 0, Options.PeriodMicroseconds);
        return new(Sequence.Repeat(Options.Members, default(SwimView)), 0, -1, IsAnswered: false);
    }

    /// <inheritdoc/>
    public SwimMember On(int self, in SwimMember state, in Input<SwimMessage> input, Effects<SwimMessage> effects)
    {
        if (input.Kind == InputKind.Deliver)
        {
            return OnMessage(
                self, Learn(self, state, input.Message.Views, effects), input.From, input.Message, effects);
        }

        return input.Timer switch
        {
            Period => Begin(self, state, effects),
            Answer => AskProxies(self, state, effects),
            _ when state.Views[input.Timer - Suspicion].Status == SwimStatus.Suspected =>
                SetStatus(state, input.Timer - Suspicion, SwimStatus.Dead, effects),
            _ => state,
        };
    }

    /// <inheritdoc/>
    public SwimMember Restart(int self, in SwimMember crashed, Effects<SwimMessage> effects)
    {
        effects.SetTimer(Period, 0, Options.PeriodMicroseconds);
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
        Period => "the period timer",
        Answer => "the answer timer",
        _ => $"the suspicion of {Name(timer - Suspicion)}",
    };

    private static string Name(int member) => string.Create(CultureInfo.InvariantCulture, $"M{member + 1}");

    private static string Names(SwimMember state, SwimStatus status)
    {
        var names = state.Views.Index().Where(item => item.Item.Status == status).Select(item => Name(item.Index));
        return string.Join(' ', names) is { Length: > 0 } some ? some : "nobody";
    }

    private SwimMember Begin(int self, SwimMember state, Effects<SwimMessage> effects)
    {
        var after = state is { Target: >= 0, IsAnswered: false }
            && state.Views[state.Target].Status == SwimStatus.Alive
                ? SetStatus(state, state.Target, SwimStatus.Suspected, effects)
                : state;
        effects.SetTimer(Period, Options.PeriodMicroseconds, Options.PeriodMicroseconds);
        var target = Next(after, self, state.Target < 0 ? self : state.Target);
        after = after with { Period = state.Period + 1, Target = target, IsAnswered = false };
        if (target >= 0)
        {
            effects.SetTimer(Answer, Options.AnswerMicroseconds, Options.AnswerMicroseconds);
            effects.Send(target, new(SwimMessageKind.Ping, self, target, after.Period, after.Views));
        }

        return after;
    }

    private SwimMember AskProxies(int self, SwimMember state, Effects<SwimMessage> effects)
    {
        var proxy = state.Target;
        for (var asked = 0; asked < Options.Proxies && !state.IsAnswered; asked++)
        {
            proxy = Next(state, self, proxy);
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
    private SwimMember Learn(int self, SwimMember state, Sequence<SwimView> views, Effects<SwimMessage> effects)
    {
        for (var member = 0; member < views.Count; member++)
        {
            var heard = views[member];
            if (member != self && heard.Overrides(state.Views[member]))
            {
                state =
                    SetStatus(state with { Views = state.Views.With(member, heard) }, member, heard.Status, effects);
            }
            else if (member == self
                && heard.Status == SwimStatus.Suspected
                && heard.Incarnation >= state.Views[self].Incarnation)
            {
                effects.Note($"{Name(self)} is suspected, and begins incarnation {heard.Incarnation + 1}.");
                state = state with { Views = state.Views.With(self, new(SwimStatus.Alive, heard.Incarnation + 1)) };
            }
        }

        return state;
    }

    private SwimMember SetStatus(SwimMember state, int member, SwimStatus status, Effects<SwimMessage> effects)
    {
        if (status == SwimStatus.Suspected)
        {
            effects.SetTimer(Suspicion + member, Options.SuspicionMicroseconds, Options.SuspicionMicroseconds);
        }
        else
        {
            effects.CancelTimer(Suspicion + member);
        }

        return state with { Views = state.Views.With(member, state.Views[member] with { Status = status }) };
    }

    /// <summary>Returns the next peer in round-robin order that isn't dead, or -1.</summary>
    private int Next(SwimMember state, int self, int after)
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
