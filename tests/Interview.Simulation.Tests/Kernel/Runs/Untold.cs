using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Kernel.Runs;

/// <summary>A stub for systems whose runs are never narrated.</summary>
internal sealed class Untold<TState, TAction> : INarrated<TState, TAction>
{
    public string Name(in TState state, in TAction action) => throw new NotSupportedException();

    public void Disabled(in TState state, ICollection<DisabledAction> into) => throw new NotSupportedException();

    public INarrator<TState, TAction> Narrate() => throw new NotSupportedException();
}
