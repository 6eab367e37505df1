using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ArrivalOrder;

/// <summary>The <c>arrival-order</c> state machine: in-flight changes arrive in any order.</summary>
internal sealed class ArrivalSystem(ArrivalModel model) : GuardedSystem<ArrivalState>(
    new Lane("phone", "client"), new Lane("tablet", "second device"), new Lane("store", "server"))
{
    private const int Phone = 0;
    private const int Tablet = 1;
    private const int Store = 2;

    // Changes are numbered from 1, so bits 1 to n are set, and bit 0 is unused.
    public override ArrivalState Initial => new(Flying: (1 << (model.Events + 1)) - 2, Kept: 0, HasLost: false);

    public override ImmutableArray<StateInvariant<ArrivalState>> Promises =>
    [
        new(
            "newest-stays",
            state => state.Flying != 0 || state.Kept == model.Events,
            state => $"The store ends up with quantity {state.Kept}, although your last change was {model.Events}."),
    ];

    public override void Begin(TraceWriter writer)
    {
        for (var number = 1; number <= model.Events; number++)
        {
            var sender = GetSender(number);
            writer.Send(sender, Store, $"{number}", $"The {Lanes[sender].Id} sends quantity {number}.");
            writer.SetData(new ArrivalEvent(number));
            writer.SetMessageLabel($"quantity {number}");
        }
    }

    public override IEnumerable<StateChange> Shown(ArrivalState state, int lane)
    {
        if (lane != Store)
        {
            return [];
        }

        return [new("quantity", state.Kept == 0 ? "none" : $"{state.Kept}")];
    }

    public override IEnumerable<GuardedCommand<ArrivalState>> Commands(ArrivalState state)
    {
        var afterLoss = state.HasLost ? null : state with { HasLost = true };
        foreach (var number in Enumerable.Range(1, model.Events).Where(number => (state.Flying & (1 << number)) != 0))
        {
            yield return Arrive(state, number);
            yield return Resent($"quantity {number}", state, afterLoss, (GetSender(number), Store, $"{number}"));
        }
    }

    private int GetSender(int number) => number == model.Device ? Tablet : Phone;

    private GuardedCommand<ArrivalState> Arrive(ArrivalState state, int number)
    {
        var name = $"quantity {number} arrives";
        var stillInFlight = state.Flying & ~(1 << number);
        if (model.IsOffline && number == model.Device && stillInFlight != 0)
        {
            return Cannot(name, state, "The tablet is offline until all other changes have arrived.", Store);
        }

        if (model.Replaces(number, state.Kept))
        {
            return Can(name, state with { Flying = stillInFlight, Kept = number }, writer =>
                writer.Receive(Store, $"{number}", $"The store takes quantity {number}."));
        }

        var why = model.Store == ArrivalOrderScenario.WallClock
            ? $"its timestamp, {model.FormatTimestamp(number)}, isn't later than {model.FormatTimestamp(state.Kept)}"
            : $"it already has version {state.Kept}";
        return Can(name, state with { Flying = stillInFlight }, writer =>
        {
            writer.Receive(Store, $"{number}", $"The store ignores quantity {number}: {why}.");
            writer.SetData(new ArrivalEvent(number) { IsIgnored = true });
        });
    }
}

/// <summary>Which changes are in flight, and which one the store has.</summary>
/// <param name="Flying">A bit for each change that's in flight.</param>
/// <param name="Kept">The change that the store has, or 0.</param>
/// <param name="HasLost">Whether a message was lost.</param>
internal sealed record ArrivalState(int Flying, int Kept, bool HasLost) : IDigested
{
    public void AddTo(Fingerprint digest) => digest.Add(Flying).Add(Kept).Add(HasLost ? 1 : 0);
}
