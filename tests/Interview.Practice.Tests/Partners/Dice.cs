namespace Interview.Practice.Tests.Partners;

/// <summary>A deterministic random number generator.</summary>
internal sealed class Dice(int seed)
{
    private ulong _throws;

    public int Below(int count) => SeededRandom.Below(count, (ulong)seed, _throws++);

    public bool Hits(double chance) => Below(1000) < chance * 1000;
}
