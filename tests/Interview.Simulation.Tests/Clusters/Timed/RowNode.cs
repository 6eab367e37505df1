using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Clusters.Timed;

/// <summary>Process 0 sends 0 through 49 to process 1, which records the arrival order.</summary>
internal sealed class RowNode : INode<int, int>
{
    public List<int> Arrived { get; } = [];

    public int Start(int self, Effects<int> effects)
    {
        for (var i = 0; i < (self == 0 ? 50 : 0); i++)
        {
            effects.Send(1, i);
        }

        return 0;
    }

    public int On(int self, in int state, in Input<int> input, Effects<int> effects)
    {
        Arrived.Add(input.Message);
        return state;
    }

    public int Restart(int self, in int crashed, Effects<int> effects) => crashed;

    public void AddTo(in int state, Fingerprint digest) => digest.Add(state);
}
