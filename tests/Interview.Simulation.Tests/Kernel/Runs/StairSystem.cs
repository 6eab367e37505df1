using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Kernel.Runs;

/// <summary>An infinite staircase, climbed one or two stairs at a time. The state is the height.</summary>
internal sealed class StairSystem : ISystem<int, int>, INarrated<int, int>
{
    public int Initial => 0;

    public void Enabled(in int state, ICollection<int> into)
    {
        into.Add(1);
        into.Add(2);
    }

    public bool TryApply(in int state, in int action, out int next)
    {
        next = state + action;
        return true;
    }

    public ulong Fingerprint(in int state) => new Fingerprint().Add(state).Value;

    public string Name(in int state, in int action) => $"climb {action}";

    public void Disabled(in int state, ICollection<DisabledAction> into)
    {
    }

    public INarrator<int, int> Narrate() => new Narrator();

    private sealed class Narrator : INarrator<int, int>
    {
        private readonly TraceBuilder _trace = new([new Lane("C", "climber")]);

        public void Step(in int before, in int action, in int after) =>
            _trace.Add(0, TraceEventKind.Local, $"C is on stair {after}.");

        public Trace Build() => _trace.Build();
    }
}
