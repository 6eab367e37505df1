using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.DataTypes;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.DataTypes;

/// <summary>Compares the data types with reference models that store their full history.</summary>
public sealed class SpecificationTests
{
    private static readonly Config Many = Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(200);

    /// <summary>
    /// The reference model is the textbook OR-Set: all tagged additions, and a tombstone per removed tag.
    /// </summary>
    [Fact]
    public void A_set_without_tombstones_shows_what_the_one_with_tombstones_shows() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            var sets = Enumerable.Repeat(new OrSet<int>(), 3).ToArray();
            var models = Enumerable.Range(0, 3)
                .Select(_ => (Added: new HashSet<(int Element, int Tag)>(), Removed: new HashSet<int>())).ToArray();
            for (var step = 0; step < 20; step++)
            {
                var (replica, element, other) = (random.Below(3), random.Below(3), random.Below(3));
                var (added, removed) = models[replica];
                switch (random.Below(4))
                {
                    case 0:
                        sets[replica] = sets[replica].Remove(element);
                        removed.UnionWith(added.Where(item => item.Element == element).Select(item => item.Tag));
                        break;
                    case 1:
                        sets[replica] = sets[replica].Merge(sets[other]);
                        added.UnionWith(models[other].Added);
                        removed.UnionWith(models[other].Removed);
                        break;
                    default:
                        sets[replica] = sets[replica].Add(replica, element);
                        added.Add((element, step));
                        break;
                }
            }

            return Enumerable.Range(0, 3).All(replica => sets[replica].Elements.ToHashSet().SetEquals(
                models[replica].Added.Where(item => !models[replica].Removed.Contains(item.Tag))
                    .Select(item => item.Element)));
        }).Check(Many);

    /// <summary>
    /// Each write records the writes that its replica had seen. Only writes that no other has seen are visible.
    /// </summary>
    [Fact]
    public void A_register_shows_exactly_the_writes_that_no_other_known_write_has_seen() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            var registers = Enumerable.Repeat(new MultiValueRegister<int>(), 3).ToArray();
            var known = Enumerable.Range(0, 3).Select(_ => new HashSet<int>()).ToArray();
            var seen = new List<HashSet<int>>();
            for (var step = 0; step < 15; step++)
            {
                var (replica, other) = (random.Below(3), random.Below(3));
                if (random.Below(2) == 0)
                {
                    registers[replica] = registers[replica].Merge(registers[other]);
                    known[replica].UnionWith(known[other]);
                }
                else
                {
                    registers[replica] = registers[replica].Write(replica, seen.Count);
                    seen.Add([.. known[replica]]);
                    known[replica].Add(seen.Count - 1);
                }
            }

            return Enumerable.Range(0, 3).All(replica => registers[replica].Values.ToHashSet().SetEquals(
                known[replica].Where(write => !known[replica].Any(later => seen[later].Contains(write)))));
        }).Check(Many);

    [Fact]
    public void Counters_show_the_sum_of_all_that_was_added_anywhere() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            var counters = Enumerable.Repeat(PNCounter.Zero, 3).ToArray();
            var sum = 0L;
            for (var step = 0; step < 15; step++)
            {
                var (replica, by) = (random.Below(3), random.Below(9) - 4);
                counters[replica] = counters[replica].Merge(counters[random.Below(3)]).Add(replica, by);
                sum += by;
            }

            return counters.Aggregate((one, other) => one.Merge(other)).Value == sum;
        }).Check(Many);
}
