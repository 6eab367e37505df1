using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>A system defined by delegates, with actions numbered from 0.</summary>
internal sealed class SystemOf<TState>(TState initial, int actions, Func<TState, int, TState?> step)
    : ISystem<TState, int>
    where TState : class, IEquatable<TState>
{
    public required Func<TState, long> Digest { get; init; }

    public Func<TState, bool> IsFinished { get; init; } = _ => false;

    public TState Initial => initial;

    public void Enabled(in TState state, ICollection<int> into)
    {
        for (var action = 0; action < actions; action++)
        {
            into.Add(action);
        }
    }

    public bool TryApply(in TState state, in int action, out TState next) => (next = step(state, action)!) is not null;

    public ulong Fingerprint(in TState state) => new Fingerprint().Add(Digest(state)).Value;

    public bool MayEnd(in TState state) => IsFinished(state);

    public ISystem<TState, int> ForAnotherThread() => this;
}
