using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CounterMerge;

/// <summary>The <c>counter-merge</c> state machine: each replica counts, sends its state, and merges.</summary>
/// <remarks>The network delivers each state the configured number of times.</remarks>
internal sealed class CounterSystem(CounterMergeModel model) : GuardedSystem<MergeState>(
    new Lane("A", "replica"), new Lane("B", "replica"))
{
    private const int A = 0;
    private const int B = 1;
    private const int Uncounted = -1;

    public override MergeState Initial => new([Uncounted, Uncounted], HasLost: false);

    public override ImmutableArray<StateInvariant<MergeState>> Promises =>
    [
        new(
            "all-counted",
            state => state.Merges.Any(merges => merges < model.Repeats)
                || (model.A == model.Expected && model.B == model.Expected),
            _ => $"A shows {ProseNumber.Of(model.A)} and B shows {ProseNumber.Of(model.B)}, but there are "
                + $"{ProseNumber.Of(model.Expected)} likes."),
    ];

    public override void Begin(TraceWriter writer)
    {
        writer.AddEvent(A, $"A shows {Likes(model.Start)}.");
        writer.AddEvent(B, $"B shows {Likes(model.Start)}.");
    }

    public override IEnumerable<StateChange> Shown(MergeState state, int lane) =>
        [new("likes", ProseNumber.Of(ValueOf(state, lane)))];

    public override IEnumerable<GuardedCommand<MergeState>> Commands(MergeState state) =>
        [.. Steps(state, A), .. Steps(state, B)];

    private static string Likes(long count) => ProseNumber.Count(count, "like");

    private long ValueOf(MergeState state, int lane)
    {
        if (state.Merges[lane] == Uncounted)
        {
            return model.Start;
        }

        var values = lane == A ? model.ValuesOfA : model.ValuesOfB;
        return values[state.Merges[lane]];
    }

    private IEnumerable<GuardedCommand<MergeState>> Steps(MergeState state, int lane)
    {
        var own = Lanes[lane].Id;
        var otherLane = 1 - lane;
        var other = Lanes[otherLane].Id;
        var merges = state.Merges[lane];
        var next = state with { Merges = state.Merges.With(lane, merges + 1) };
        if (merges == Uncounted)
        {
            yield return CountLikes(next, lane);
        }

        if (state.Merges[otherLane] == Uncounted || merges == model.Repeats)
        {
            yield break;
        }

        var isDuplicate = merges > 0;
        var name = isDuplicate
            ? $"{own} merges a duplicate of the state from {other}"
            : $"{own} merges the state from {other}";
        if (merges == Uncounted)
        {
            yield return Cannot(name, state, "The replicas are apart until both have counted their likes.", lane);
        }
        else
        {
            yield return Can(
                name, next, writer => writer.Receive(lane, other, $"{name}, and shows {Likes(ValueOf(next, lane))}."));
        }

        if (!isDuplicate)
        {
            var afterLoss = state.HasLost ? null : state with { HasLost = true };
            yield return Resent($"the state from {other}", state, afterLoss, (otherLane, lane, other));
        }
    }

    private GuardedCommand<MergeState> CountLikes(MergeState next, int lane)
    {
        var own = Lanes[lane].Id;
        var otherLane = 1 - lane;
        var name = $"{own} counts {Likes(lane == A ? model.AddedByA : model.AddedByB)}";
        return Can(name, next, writer =>
        {
            writer.AddEvent(lane, Sentence(name));
            writer.Send(lane, otherLane, own, $"{own} sends its state to {Lanes[otherLane].Id}.");
            writer.SetMessageLabel("state");
        });
    }
}

/// <summary>The progress of both replicas.</summary>
/// <param name="Merges">Each replica's number of merges, or -1 before it has counted its own likes.</param>
/// <param name="HasLost">Whether a message was lost.</param>
internal sealed record MergeState(Sequence<int> Merges, bool HasLost) : IDigested
{
    public void AddTo(Fingerprint digest) => digest.AddAll(Merges).Add(HasLost ? 1 : 0);
}
