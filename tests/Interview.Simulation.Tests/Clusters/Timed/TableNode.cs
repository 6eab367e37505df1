using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Clusters.Timed;

/// <summary>
/// A random protocol defined by a seeded transition table. It exercises the driver in combinations that a real protocol
/// wouldn't.
/// </summary>
internal sealed class TableNode(ulong table, int processes) : INode<int, int>
{
    /// <summary>Added to a state while its process, as a client, waits for an operation.</summary>
    private const int Waiting = 4;

    private const int Timers = 2;

    public int Start(int self, Effects<int> effects)
    {
        effects.SetTimer(0, 1_000, 5_000);
        return Step(self, 0, Row(0, self, 0), effects);
    }

    public int On(int self, in int state, in Input<int> input, Effects<int> effects)
    {
        var isTimer = input.Kind == InputKind.Timer;
        if (isTimer && input.Timer == 0)
        {
            effects.SetTimer(0, 1_000, 5_000);
        }

        return Step(self, state, Row(isTimer ? 1 : 2, state, isTimer ? input.Timer : input.Message), effects);
    }

    public int Restart(int self, in int crashed, Effects<int> effects)
    {
        effects.SetTimer(0, 1_000, 5_000);
        return Step(self, crashed % Waiting, Row(3, crashed % Waiting, 0), effects);
    }

    public void AddTo(in int state, Fingerprint digest) => digest.Add(state);

    private ulong Row(int sort, int state, int what) =>
        new Fingerprint().Add(unchecked((long)table)).Add(sort).Add(state).Add(what).Value;

    /// <summary>Half of the rows change nothing, so that inputs without effect are common.</summary>
    private int Step(int self, int state, ulong row, Effects<int> effects)
    {
        if (row % 2 == 0)
        {
            return state;
        }

        for (var i = 0; i < (int)(row >> 1 & 3) - 1; i++)
        {
            effects.Send((self + (int)(row >> 3 & 7) + i) % processes, (int)(row >> (6 + (2 * i)) & 3));
        }

        Time((int)(row >> 10 & 7), effects);
        return Ask(state, (int)(row >> 13 & 3), (row >> 15 & 1) != 0, effects);
    }

    private static void Time(int row, Effects<int> effects)
    {
        if (row >= 6)
        {
            effects.CancelTimer(row % Timers);
        }
        else if (row >= 2)
        {
            effects.SetTimer(row % Timers, 500 * row, 1_000 * row);
        }
    }

    private static int Ask(int state, int next, bool acts, Effects<int> effects)
    {
        if (!acts)
        {
            return next + (state / Waiting * Waiting);
        }

        if (state < Waiting)
        {
            effects.Invoke(next);
            return next + Waiting;
        }

        effects.Return(next);
        return next;
    }
}
