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
internal sealed class LwwSystem(LwwSkewModel model) : GuardedSystem<LwwState>(LwwSkewTrace.GetLanes(model))
{
    private const int A = 0;
    private const int B = 1;
    private const int Owner = 2;
    private const string StampMessage = "heard";

    public override LwwState Initial { get; } = new(
        HasWrittenA: false, HasHeard: false, HasWrittenB: false, LwwTransfer.Unsent, LwwTransfer.Unsent, Losses: 1);

    public override ImmutableArray<StateInvariant<LwwState>> Promises =>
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
            return [new("newest", GetNewestStamp(state))];
        }

        return GetStoredValue(state, lane) switch
        {
            null => [new("value", "none"), new("stamp", "none")],
            "A" => [new("value", "A"), new("stamp", model.StampA)],
            _ => [new("value", "B"), new("stamp", model.StampB)],
        };
    }

    public override IEnumerable<GuardedCommand<LwwState>> Commands(LwwState state)
    {
        List<GuardedCommand<LwwState>> commands = [];
        if (!state.HasWrittenA)
        {
            commands.Add(WriteA(state));
        }

        if (state is { HasWrittenA: true, HasHeard: false, HasWrittenB: false })
        {
            commands.Add(DeliverMessage(state));
        }

        if (!state.HasWrittenB)
        {
            commands.Add(WriteB(state));
        }

        if (state.HasWrittenA && state.HasWrittenB)
        {
            commands.AddRange(Transfer(state, B, state.ToB));
            commands.AddRange(Transfer(state, A, state.ToA));
        }

        return commands;
    }

    private string GetNewestStamp(LwwState state)
    {
        if (state.HasWrittenB)
        {
            return model.StampB;
        }

        return state.HasWrittenA ? model.StampA : "none";
    }

    /// <summary>Returns whose write a replica stores, or null if it has neither.</summary>
    private string? GetStoredValue(LwwState state, int replica)
    {
        var hasWriteOfA = replica == A ? state.HasWrittenA : state.ToB == LwwTransfer.Arrived;
        var hasWriteOfB = replica == B ? state.HasWrittenB : state.ToA == LwwTransfer.Arrived;
        return (hasWriteOfA, hasWriteOfB) switch
        {
            (true, true) => model.Survivor,
            (true, false) => "A",
            (false, true) => "B",
            (false, false) => null,
        };
    }

    private GuardedCommand<LwwState> WriteA(LwwState state) => Can(
        $"A writes, stamped {model.StampA}",
        state with { HasWrittenA = true },
        writer =>
        {
            TraceWrite(
                writer, A, $"A writes; its clock shows {LwwSkewModel.FormatSeconds(model.Skew)} s at real time 0 s.");
            writer.Send(A, B, StampMessage, "A sends B a message that carries its timestamp.");
        });

    private GuardedCommand<LwwState> DeliverMessage(LwwState state)
    {
        const string Name = "the message from A reaches B";
        if (!model.HasHeard)
        {
            return Cannot(Name, state, "With these settings, it arrives too late, after B's write.", A);
        }

        return Can(Name, state with { HasHeard = true }, writer =>
            writer.Receive(B, StampMessage, "B receives the message from A before it writes."));
    }

    private GuardedCommand<LwwState> WriteB(LwwState state)
    {
        var name = $"B writes, stamped {model.StampB}";
        if (!state.HasWrittenA)
        {
            return Cannot(name, state, $"It writes {LwwSkewModel.FormatSeconds(model.Delay)} s after A.", B);
        }

        if (model.HasHeard && !state.HasHeard)
        {
            return Cannot(name, state, "With these settings, it hears from A first.", B);
        }

        return Can(name, state with { HasWrittenB = true }, writer => TraceWrite(
            writer,
            B,
            $"B writes; its clock shows {LwwSkewModel.FormatSeconds(model.Delay)} s, which is the real time."));
    }

    /// <summary>Adds a write, timestamped by the local clock or versioned by the key's owner.</summary>
    private void TraceWrite(TraceWriter writer, int node, string localWriteText)
    {
        if (!model.HasOwner)
        {
            writer.AddEvent(node, localWriteText);
            return;
        }

        var name = node == A ? "A" : "B";
        var stamp = node == A ? model.StampA : model.StampB;
        writer.Call(node, Owner, (
            $"{name} sends its write to the key's owner.", $"The owner numbers it: {stamp}.",
            $"The owner answers {name}: {stamp}.", $"{name} stores its write as {stamp}."));
    }

    private IEnumerable<GuardedCommand<LwwState>> Transfer(LwwState state, int to, LwwTransfer transfer)
    {
        var from = to == A ? B : A;
        var name = Lanes[to].Id;
        var write = $"the write from {Lanes[from].Id}";
        LwwState After(LwwTransfer next) => to == A ? state with { ToA = next } : state with { ToB = next };
        if (transfer == LwwTransfer.Unsent)
        {
            yield return Can($"{Lanes[from].Id} sends its write to {name}", After(LwwTransfer.Sent), writer =>
            {
                writer.Send(from, to, name, $"{Lanes[from].Id} sends its write to {name}.");
                writer.SetMessageLabel("write");
            });
        }
        else if (transfer == LwwTransfer.Sent)
        {
            yield return Can(
                $"{name} receives {write} and keeps the one from {model.Survivor}",
                After(LwwTransfer.Arrived),
                writer =>
                    writer.Receive(to, name, $"{name} receives {write} and keeps the one from {model.Survivor}."));
            var lost = $"{write} is lost on its way to {name}";
            if (state.Losses == 0)
            {
                yield return Cannot(lost, state, "This run can lose only one message.", from, TraceEventKind.Drop);
                yield break;
            }

            yield return Can(lost, After(LwwTransfer.Unsent) with { Losses = 0 }, writer =>
                writer.Drop(to, name, Sentence(lost)));
        }
    }
}
