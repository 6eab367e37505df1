using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>Samples subsets of replicas uniformly.</summary>
internal sealed class SetDraw(int replicas, Xoshiro256 random)
{
    private readonly int[] _order = [.. Enumerable.Range(0, replicas)];
    private readonly bool[] _marked = new bool[replicas];

    /// <summary>Replaces the marked set with a new random subset.</summary>
    public void Mark(int size)
    {
        Array.Clear(_marked);
        for (var i = 0; i < size; i++)
        {
            _marked[Next(i)] = true;
        }
    }

    /// <summary>Samples another subset and returns whether it intersects the marked set.</summary>
    public bool MeetsMarked(int size)
    {
        for (var i = 0; i < size; i++)
        {
            if (_marked[Next(i)])
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Marks each unmarked replica with the given probability.</summary>
    public void Spread(double chance)
    {
        for (var i = 0; i < replicas; i++)
        {
            if (random.Happens(chance))
            {
                _marked[i] = true;
            }
        }
    }

    /// <summary>
    /// Picks a subset's ith member by a partial Fisher-Yates shuffle, which is unbiased from any starting order.
    /// </summary>
    private int Next(int i)
    {
        var drawn = i + random.Below(replicas - i);
        (_order[i], _order[drawn]) = (_order[drawn], _order[i]);
        return _order[i];
    }
}
