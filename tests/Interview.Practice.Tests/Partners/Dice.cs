namespace Interview.Practice.Tests.Partners;

/// <summary>Chance that's the same in each run.</summary>
internal sealed class Dice(int seed)
{
    private ulong _throws;

    public int Below(int count) => SeededChance.Below(count, (ulong)seed, _throws++);

    public bool Hits(double chance) => Below(1000) < chance * 1000;
}
