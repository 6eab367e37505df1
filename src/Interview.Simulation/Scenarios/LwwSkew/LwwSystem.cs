using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LwwSkew;

/// <summary>The <c>lww-skew</c> state machine: writes occur in a fixed order, and messages in any order.</summary>
/// <param name="model">The stamps of both writes, and which one a merge keeps.</param>
/// <remarks>
/// The settings determine the clocks and the time between writes. A lost message is resent, because replicas
/// periodically compare their data.
/// </remarks>
internal sealed class LwwSystem(LwwSkewModel model) : GuardedSystem<LwwState>(LwwSkewTrace.LanesOf(model))
{
    private const int A = 0;
    private const int B = 1;
    private const int Owner = 2;
    private const string Heard = "heard";

    public override LwwState Initial { get; } = new(
        HasWrittenA: false, HasHeard: false, HasWrittenB: false, LwwTransfer.Unsent, LwwTransfer.Unsent, Losses: 1);

    public override ImmutableArray<Promise<LwwState>> Promises =>
    [
        new(
            "later-survives",
            state => model.LaterSurvives
                || !state.HasWrittenB
                || (state.ToA != LwwTransfer.Arrived && state.ToB != LwwTransfer.Arrived),
            _ => "B's write was made later, was acknowledged, and is gone."),
    ];

    public override IEnumerable<StateChange> Shown(LwwState state, int lane)
    {
        if (lane == Owner)
        {
            return [new("newest", state.HasWrittenB ? model.StampB : state.HasWrittenA ? model.StampA : "none")];
        }

        var own = lane == A ? state.HasWrittenA : state.HasWrittenB;
        var other = lane == A ? state.ToA == LwwTransfer.Arrived : state.ToB == LwwTransfer.Arrived;
        var value = own && other ? model.Survivor : own == (lane == A) ? "A" : "B";
        if (own || other)
        {
            return [new("value", value), new("stamp", value == "A" ? model.StampA : model.StampB)];
        }

        return [new("value", "none"), new("stamp", "none")];
    }

    public override IEnumerable<GuardedCommand<LwwState>> Commands(LwwState state) =>
    [
        .. state.HasWrittenA ? [] : (GuardedCommand<LwwState>[])[WriteA(state)],
        .. state.HasWrittenB ? [] : (GuardedCommand<LwwState>[])[.. DeliverMessage(state), WriteB(state)],
        .. state.HasWrittenA && state.HasWrittenB ? Transfer(state, B, state.ToB) : [],
        .. state.HasWrittenA && state.HasWrittenB ? Transfer(state, A, state.ToA) : [],
    ];

    private GuardedCommand<LwwState> WriteA(LwwState state) => Can(
        $"A writes, stamped {model.StampA}",
        state with { HasWrittenA = true },
        writer =>
        {
            TraceWrite(
                writer, A, $"A writes; its clock shows {LwwSkewModel.FormatSeconds(model.Skew)} s at true time 0 s.");
            writer.Send(A, Heard, "A sends B a message that carries its stamp.");
        });

    private IEnumerable<GuardedCommand<LwwState>> DeliverMessage(LwwState state)
    {
        const string Name = "the message of A reaches B";
        if (state is { HasWrittenA: true, HasHeard: false })
        {
            yield return model.HasHeard
                ? Can(Name, state with { HasHeard = true }, writer =>
                    writer.Receive(B, Heard, "B receives the message of A before it writes."))
                : Cannot(Name, state, "With these settings, it arrives too late, after B's write.");
        }
    }

    private GuardedCommand<LwwState> WriteB(LwwState state)
    {
        var name = $"B writes, stamped {model.StampB}";
        return state switch
        {
            { HasWrittenA: false } =>
                Cannot(name, state, $"It writes {LwwSkewModel.FormatSeconds(model.Delay)} s after A."),
            { HasHeard: false } when model.HasHeard =>
                Cannot(name, state, "With these settings, it hears from A first."),
            _ => Can(name, state with { HasWrittenB = true }, writer => TraceWrite(
                writer,
                B,
                $"B writes; its clock shows {LwwSkewModel.FormatSeconds(model.Delay)} s, which is the true time.")),
        };
    }

    /// <summary>Adds a write, timestamped by the local clock or versioned by the key's owner.</summary>
    private void TraceWrite(TraceWriter writer, int node, string byClock)
    {
        if (!model.HasOwner)
        {
            writer.AddEvent(node, byClock);
            return;
        }

        var (name, stamp) = node == A ? ("A", model.StampA) : ("B", model.StampB);
        writer.Call(node, Owner, (
            $"{name} sends its write to the owner of the key.", $"The owner numbers it: {stamp}.",
            $"The owner answers {name}: {stamp}.", $"{name} stores its write as {stamp}."));
    }

    private IEnumerable<GuardedCommand<LwwState>> Transfer(LwwState state, int to, LwwTransfer transfer)
    {
        var from = 1 - to;
        var name = Lanes[to].Id;
        var write = $"the write of {Lanes[from].Id}";
        LwwState After(LwwTransfer next) => to == A ? state with { ToA = next } : state with { ToB = next };
        if (transfer == LwwTransfer.Unsent)
        {
            yield return Can($"{Lanes[from].Id} sends its write to {name}", After(LwwTransfer.Sent), writer =>
                writer.Send(from, name, $"{Lanes[from].Id} sends its write to {name}."));
        }
        else if (transfer == LwwTransfer.Sent)
        {
            yield return Can(
                $"{name} receives {write} and keeps that of {model.Survivor}",
                After(LwwTransfer.Arrived),
                writer => writer.Receive(to, name, $"{name} receives {write} and keeps that of {model.Survivor}."));
            var lost = $"{write} is lost on its way to {name}";
            yield return state.Losses == 0
                ? Cannot(lost, state, "This run can lose only one message.")
                : Can(lost, After(LwwTransfer.Unsent) with { Losses = 0 }, writer =>
                    writer.Drop(to, name, Sentence(lost)));
        }
    }
}
