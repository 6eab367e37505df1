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
