using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.DataTypes;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.DataTypes;

public sealed class RgaTextTests
{
    [Fact]
    public void A_text_is_edited_by_index()
    {
        var text = RgaText.Of(1, "abcdef");

        Assert.Equal("aXbcdef", text.Insert(1, 1, 'X').Text);
        Assert.Equal("abcdf", text.Delete(4).Text);
        Assert.Contains(
            "from 0 to 6",
            Assert.Throws<ArgumentOutOfRangeException>(() => text.Insert(1, 7, 'X')).Message,
            StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => text.Delete(6));
    }

    [Fact]
    public void Concurrent_edits_all_do_what_they_were_meant_to()
    {
        var start = RgaText.Of(0, "abcdef");

        Assert.Equal("aXbcdf", start.Insert(1, 1, 'X').Merge(start.Delete(4)).Text);
        Assert.Equal("abYdef", start.Delete(2).Merge(start.Insert(1, 2, 'Y')).Text);
        Assert.Equal("abdef", start.Delete(2).Merge(start.Delete(2)).Text);
    }

    [Fact]
    public void Runs_typed_forwards_at_one_place_never_mix() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            var start = RgaText.Of(0, new string('.', random.Below(4)));
            var index = random.Below(start.Text.Length + 1);
            var (first, second) = (1 + random.Below(4), 1 + random.Below(4));
            var merged = Typed(start, 1, index, "abcd"[..first]).Merge(Typed(start, 2, index, "wxyz"[..second])).Text;
            return merged.Contains("abcd"[..first], StringComparison.Ordinal)
                && merged.Contains("wxyz"[..second], StringComparison.Ordinal);
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1));

    [Fact]
    public void Runs_typed_backwards_at_one_place_can_mix()
    {
        var first = new RgaText().Insert(1, 0, 'b').Insert(1, 0, 'a');
        var second = new RgaText().Insert(2, 0, 'y').Insert(2, 0, 'x');

        Assert.Equal("xayb", first.Merge(second).Text);
    }

    /// <summary>Operational transformation gives the same text, except for insertions at the same position.</summary>
    [Fact]
    public void Identities_and_transformation_agree_on_every_pair_of_edits_at_different_places()
    {
        var start = RgaText.Of(0, "abcd");
        foreach (var insert in Enumerable.Range(0, 5))
        {
            var inserted = start.Insert(1, insert, 'x');
            var edit = TextEdit.Insert(insert, 'x', 1);
            foreach (var delete in Enumerable.Range(0, 4))
            {
                var other = TextEdit.Delete(delete);
                Assert.Equal(
                    edit.After(other).ApplyTo(other.ApplyTo("abcd")), inserted.Merge(start.Delete(delete)).Text);
            }

            foreach (var second in Enumerable.Range(0, 5).Where(second => second != insert))
            {
                var other = TextEdit.Insert(second, 'y', 2);
                Assert.Equal(
                    edit.After(other).ApplyTo(other.ApplyTo("abcd")),
                    inserted.Merge(start.Insert(2, second, 'y')).Text);
            }
        }
    }

    /// <summary>
    /// The strong list specification (Attiya et al., 2016): all replicas share one order that never changes.
    /// </summary>
    [Fact]
    public void Two_characters_never_change_places_on_any_replica() =>
        Prop.ForAll<ulong>(seed =>
        {
            var random = new Xoshiro256(seed);
            var texts = Enumerable.Repeat(new RgaText(), 3).ToArray();
            var shown = new List<string>();
            for (var step = 0; step < 20; step++)
            {
                var replica = random.Below(3);
                var length = texts[replica].Text.Length;
                texts[replica] = random.Below(4) switch
                {
                    0 => texts[replica].Merge(texts[random.Below(3)]),
                    1 when length > 0 => texts[replica].Delete(random.Below(length)),
                    _ => texts[replica].Insert(replica, random.Below(length + 1), (char)('a' + step)),
                };
                shown.Add(texts[replica].Text);
            }

            var before = new HashSet<(char, char)>(
                from text in shown
                from i in Enumerable.Range(0, text.Length)
                from j in Enumerable.Range(0, i)
                select (text[j], text[i]));
            return before.All(pair => !before.Contains((pair.Item2, pair.Item1)));
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1));

    private static RgaText Typed(RgaText start, int replica, int index, string run) =>
        run.Aggregate((Text: start, Index: index), (at, character) =>
            (at.Text.Insert(replica, at.Index, character), at.Index + 1)).Text;
}
