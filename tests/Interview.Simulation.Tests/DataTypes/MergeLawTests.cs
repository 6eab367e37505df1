using Interview.Simulation.Clocks;
using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Tests.DataTypes;

/// <summary>
/// Merging is commutative, associative, and idempotent, updates are monotonic, and replicas converge on any network.
/// </summary>
public sealed class MergeLawTests
{
    [Fact]
    public void A_counter_that_grows_converges() => Replicas<GCounter>.AssertLaws(
        GCounter.Zero, (counter, replica, random) => counter.Add(replica, random.Below(4)));

    [Fact]
    public void A_counter_that_goes_up_and_down_converges() => Replicas<PNCounter>.AssertLaws(
        PNCounter.Zero, (counter, replica, random) => counter.Add(replica, random.Below(9) - 4));

    [Fact]
    public void A_set_of_tagged_elements_converges() => Replicas<OrSet<int>>.AssertLaws(
        new OrSet<int>(),
        (set, replica, random) => random.Below(3) == 0
            ? set.Remove(random.Below(3))
            : set.Add(replica, random.Below(3)));

    [Fact]
    public void A_register_that_keeps_the_last_write_converges() => Replicas<LwwRegister<int, Stamp>>.AssertLaws(
        new LwwRegister<int, Stamp>(0, default),
        (register, replica, random) => register.Write(
            random.Below(5), new Stamp(register.WrittenAt.Time + 1 + random.Below(3), replica)));

    [Fact]
    public void A_text_converges() => Replicas<RgaText>.AssertLaws(
        new RgaText(),
        (text, replica, random) => text.Text.Length > 0 && random.Below(3) == 0
            ? text.Delete(random.Below(text.Text.Length))
            : text.Insert(replica, random.Below(text.Text.Length + 1), (char)('a' + random.Below(26))));
}
