using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>An in-flight request to storage, which either arrives or is lost.</summary>
/// <param name="IsOfA">Whether A sent it; otherwise B did.</param>
/// <param name="Kind">The type of request.</param>
internal sealed record LeaseRequest(bool IsOfA, StorageStepKind Kind)
{
    private const int A = 1;
    private const int B = 2;
    private const int Storage = 3;

    private string Name => IsOfA ? "A" : "B";

    private long Token => IsOfA ? LeaseStory.TokenOfA : LeaseStory.TokenOfB;

    private string Description => Kind switch
    {
        StorageStepKind.Announce => $"token {Token}",
        StorageStepKind.Read => $"{Name}'s read",
        _ => $"the write from {Name}",
    };

    private bool AwaitsAnswer => Kind != StorageStepKind.Write;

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
    public GuardedCommand<LeaseState>[] Commands(LeaseState state) => [Arrive(state), Lose(state)];

    public GuardedCommand<LeaseState> Arrive(LeaseState state)
    {
        var accepts = state.Storage.Accepts(Token);
        var name = (Kind, accepts) switch
        {
            (StorageStepKind.Read, _) => $"storage shows {Name} {LeaseText.ValueOf(state.Storage.Value)}",
            (_, false) => $"storage rejects token {Token}: it has seen token {state.Storage.HighestToken}",
            (StorageStepKind.Announce, _) => $"storage records token {Token}",
            _ => $"storage applies the write from {Name}, token {Token}",
        };
        var next = Kind switch
        {
            StorageStepKind.Announce => state with { Storage = state.Storage.RecordToken(Token), B = HolderStep.Reads },
            StorageStepKind.Read => state with { Known = state.Storage.Value, B = HolderStep.Works },
            _ => ApplyWrite(state),
        };
        return new(name, Refusal: null, next, writer =>
        {
            writer.Receive(Storage, Name, Sentence(name));
            if (AwaitsAnswer)
            {
                writer.Send(Storage, B, "answer", "Storage answers B.");
                writer.Receive(B, "answer", "B gets the answer.");
            }
            else
            {
                writer.SetData(new LeaseEvent.WriteResult(accepts));
            }
        });
    }

    private static string Sentence(string name) => $"{char.ToUpperInvariant(name[0])}{name[1..]}.";

    private GuardedCommand<LeaseState> Lose(LeaseState state)
    {
        var name = $"{Description} is lost on its way to storage";
        if (state.Faults == 0)
        {
            return new(name, "This run allows only one fault.", state, _ => { })
            {
                Lane = IsOfA ? A : B,
                Kind = TraceEventKind.Drop,
            };
        }

        var next = WithSenderAt(state, AwaitsAnswer ? HolderStep.Stuck : HolderStep.Done) with { Faults = 0 };
        return new(name, Refusal: null, next, writer =>
        {
            writer.Drop(Storage, Name, Sentence(name));
            if (AwaitsAnswer)
            {
                writer.AddEvent(B, "B waits for an answer that does not come.");
            }
        });
    }

    private LeaseState ApplyWrite(LeaseState state)
    {
        var before = state.Storage;
        var overwrites = before.Accepts(Token) && before.Value is not null;
        var known = IsOfA ? null : state.Known;
        var overwritesUnread = overwrites && before.Value != known && before.Value != Name;
        var lost = overwritesUnread ? before.Value : null;
        return WithSenderAt(state, HolderStep.Done) with
        {
            Storage = before.Write(Token, Name),
            IsOutOfOrder = state.IsOutOfOrder || (overwrites && before.HighestToken > Token),
            Lost = state.Lost ?? lost,
        };
    }

    private LeaseState WithSenderAt(LeaseState state, HolderStep step) =>
        IsOfA ? state with { A = step } : state with { B = step };
}
