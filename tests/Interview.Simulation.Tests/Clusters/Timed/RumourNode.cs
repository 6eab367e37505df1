using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Clusters.Timed;

/// <summary>
/// A protocol that uses every driver feature: periodic, reset, and canceled timers, client operations, and partly
/// durable state.
/// </summary>
internal sealed class RumourNode(int processes) : INode<Rumour, int>
{
    private const int GossipTimer = 0;
    private const int Silence = 1;
    private const int Once = 2;

    public Rumour Start(int self, Effects<int> effects)
    {
        effects.SetTimer(Once, 3_000, 30_000);
        SetTimers(effects);
        return default;
    }

    public Rumour On(int self, in Rumour state, in Input<int> input, Effects<int> effects)
    {
        if (input.Kind == InputKind.Deliver)
        {
            return Receive(state, input.Message, effects);
        }

        if (input.Timer == GossipTimer)
        {
            effects.SetTimer(GossipTimer, 4_000, 6_000);
            effects.Send((self + 1 + (state.Told % (processes - 1))) % processes, state.Known);
            return state with { Told = state.Told + 1 };
        }

        if (input.Timer == Silence)
        {
            effects.SetTimer(Silence, 8_000, 9_000);
            effects.Note($"Nobody speaks, so something new is told: {state.Known + 1}.");
        }

        return state with { Known = state.Known + 1 };
    }

    public Rumour Restart(int self, in Rumour crashed, Effects<int> effects)
    {
        SetTimers(effects);
        return new Rumour(crashed.Known, 0, IsWaiting: false);
    }

    public void AddTo(in Rumour state, Fingerprint digest) =>
        digest.Add(state.Known).Add(state.Told).Add(state.IsWaiting ? 1 : 0);

    public void AddTo(in int message, Fingerprint digest) => digest.Add(message);

    private static Rumour Receive(in Rumour state, int known, Effects<int> effects)
    {
        if (known <= state.Known)
        {
            return state;
        }

        effects.SetTimer(Silence, 8_000, 9_000);
        effects.CancelTimer(Once);
        if (state.IsWaiting)
        {
            effects.Return(known);
        }
        else
        {
            effects.Invoke(known);
        }

        return state with { Known = known, IsWaiting = !state.IsWaiting };
    }

    private static void SetTimers(Effects<int> effects)
    {
        effects.SetTimer(GossipTimer, 4_000, 6_000);
        effects.SetTimer(Silence, 8_000, 9_000);
    }
}

/// <summary>The highest number seen, the number of sends, and whether an operation is pending.</summary>
internal readonly record struct Rumour(int Known, int Told, bool IsWaiting);
