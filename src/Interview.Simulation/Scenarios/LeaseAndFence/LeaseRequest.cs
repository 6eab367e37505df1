using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>An in-flight request to storage, which either arrives or is lost.</summary>
/// <param name="IsOfA">Whether A sent it; otherwise B did.</param>
/// <param name="Kind">The type of request.</param>
internal sealed record LeaseRequest(bool IsOfA, StorageStepKind Kind)
{
    private const int B = 2;
    private const int Storage = 3;

    private string Name => IsOfA ? "A" : "B";

    private long Token => IsOfA ? LeaseStory.TokenOfA : LeaseStory.TokenOfB;

    private string Words => Kind switch
    {
        StorageStepKind.Announce => $"token {Token}",
        StorageStepKind.Read => $"the question of {Name}",
        _ => $"the write of {Name}",
    };

    /// <summary>Returns the in-flight request, or null if there is none.</summary>
    public static LeaseRequest? Of(LeaseState state) => (state.A, state.B) switch
    {
        (HolderStep.Written, _) => new(IsOfA: true, StorageStepKind.Write),
        (_, HolderStep.Announced) => new(IsOfA: false, StorageStepKind.Announce),
        (_, HolderStep.Asked) => new(IsOfA: false, StorageStepKind.Read),
        (_, HolderStep.Written) => new(IsOfA: false, StorageStepKind.Write),
        _ => null,
    };

    /// <summary>Returns the commands that deliver or drop the request.</summary>
    public GuardedCommand<LeaseState>[] Commands(LeaseState state)
    {
        var lost = $"{Words} is lost on its way to storage";
        var awaits = Kind != StorageStepKind.Write;
        var rest = awaits ? HolderStep.Stuck : HolderStep.Done;
        var after = (IsOfA ? state with { A = rest } : state with { B = rest }) with { Faults = 0 };
        return
        [
            Arrive(state),
            state.Faults == 0
                ? new(lost, "This run allows only one fault.", state, _ => { })
                : new(lost, Refusal: null, after, writer =>
                {
                    writer.Drop(Storage, Name, $"{char.ToUpperInvariant(lost[0])}{lost[1..]}.");
                    if (awaits)
                    {
                        writer.AddEvent(B, "B waits for an answer that does not come.");
                    }
                }),
        ];
    }

    public GuardedCommand<LeaseState> Arrive(LeaseState state)
    {
        var accepts = state.Storage.Accepts(Token);
        var awaits = Kind != StorageStepKind.Write;
        var name = (Kind, accepts) switch
        {
            (StorageStepKind.Read, _) => $"storage shows {Name} {LeaseText.ValueOf(state.Storage.Value)}",
            (_, false) => $"storage refuses token {Token}: it has seen token {state.Storage.HighestToken}",
            (StorageStepKind.Announce, _) => $"storage notes token {Token}",
            _ => $"storage applies the write of {Name}, token {Token}",
        };
        var next = Kind switch
        {
            StorageStepKind.Announce => state with { Storage = state.Storage.RecordToken(Token), B = HolderStep.Reads },
            StorageStepKind.Read => state with { Known = state.Storage.Value, B = HolderStep.Works },
            _ => ApplyWrite(state),
        };
        return new(name, Refusal: null, next, writer =>
        {
            writer.Receive(Storage, Name, $"{char.ToUpperInvariant(name[0])}{name[1..]}.");
            if (awaits)
            {
                writer.Send(Storage, "answer", "Storage answers B.");
                writer.Receive(B, "answer", "B gets the answer.");
            }
            else
            {
                writer.SetData(new LeaseEvent.WriteResult(accepts));
            }
        });
    }

    private LeaseState ApplyWrite(LeaseState state)
    {
        var before = state.Storage;
        var applied = before.Accepts(Token);
        var known = IsOfA ? null : state.Known;
        var loses = applied && before.Value is { } old && old != known && old != Name ? old : null;
        return state with
        {
            A = IsOfA ? HolderStep.Done : state.A,
            B = IsOfA ? state.B : HolderStep.Done,
            Storage = before.Write(Token, Name),
            IsOutOfOrder = state.IsOutOfOrder || (applied && before.Value is not null && before.HighestToken > Token),
            Lost = state.Lost ?? loses,
        };
    }
}
