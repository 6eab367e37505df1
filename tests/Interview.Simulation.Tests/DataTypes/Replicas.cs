using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.DataTypes;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.DataTypes;

/// <summary>Checks the CRDT laws on three replicas that update and exchange states at random.</summary>
internal sealed class Replicas<T>
    where T : class, IMergeable<T>
{
    private readonly Xoshiro256 _random;
    private readonly Func<T, int, Xoshiro256, T> _update;
    private readonly List<T> _sent = [];
    private readonly T[] _states;

    private Replicas(ulong seed, T empty, Func<T, int, Xoshiro256, T> update)
    {
        _random = new Xoshiro256(seed);
        _update = update;
        _states = [empty, empty, empty];
    }

    /// <summary>Asserts that the CRDT laws hold in many random runs.</summary>
    /// <param name="empty">The state in which every replica starts.</param>
    /// <param name="update">A random update of a state by the replica with a given number.</param>
    public static void AssertLaws(T empty, Func<T, int, Xoshiro256, T> update) =>
        Prop.ForAll<ulong>(seed =>
        {
            var run = new Replicas<T>(seed, empty, update);
            Assert.True(run.UpdatesInflate());
            Assert.True(run.MergingIsALeastUpperBound());
            Assert.True(run.AnyDeliveryConverges(empty));
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(150));

    private bool UpdatesInflate()
    {
        var inflate = true;
        for (var step = 0; step < 12; step++)
        {
            var replica = _random.Below(_states.Length);
            var before = _states[replica];
            var after = _random.Below(3) == 0
                ? before.Merge(_states[_random.Below(_states.Length)])
                : _update(before, replica, _random);
            inflate &= before.Merge(after).Equals(after) && after.Merge(before).Equals(after);
            _states[replica] = after;
            _sent.Add(after);
        }

        return inflate;
    }

    private bool MergingIsALeastUpperBound()
    {
        var (a, b, c) = (_states[0], _states[1], _states[2]);
        return a.Merge(b).Equals(b.Merge(a))
            && a.Merge(b).Merge(c).Equals(a.Merge(b.Merge(c)))
            && a.Merge(a).Equals(a)
            && a.Merge(b).Merge(b).Equals(a.Merge(b))
            && a.Merge(b).GetHashCode() == b.Merge(a).GetHashCode();
    }

    /// <summary>Every state ever sent reaches two new replicas, shuffled and some of them twice.</summary>
    private bool AnyDeliveryConverges(T empty)
    {
        var all = _states[0].Merge(_states[1]).Merge(_states[2]);
        return Delivered(empty).Equals(all) && Delivered(empty).Equals(all);
    }

    private T Delivered(T empty)
    {
        T[] messages = [.. _sent, .. _sent.Where(_ => _random.Below(2) == 0)];
        _random.Shuffle(messages.AsSpan());
        return messages.Aggregate(empty, (state, message) => state.Merge(message));
    }
}
