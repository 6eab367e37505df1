using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Formulas.Leases;

namespace Interview.Simulation.Tests.Formulas.Leases;

public sealed class FencedStorageTests
{
    [Fact]
    public void A_token_smaller_than_one_seen_is_refused()
    {
        var storage = FencedStorage.Fenced.Write(34, "B").Write(33, "A");

        Assert.Equal("B", storage.Value);
        Assert.Equal(34, storage.HighestToken);
    }

    [Fact]
    public void A_token_counts_from_the_moment_the_storage_sees_it()
    {
        // Token 34 exists, but the storage hasn't seen it, so the write with token 33 succeeds.
        Assert.Equal("A", FencedStorage.Fenced.Write(33, "A").Value);

        // Presenting the new token before the first write fences the old holder immediately.
        Assert.Null(FencedStorage.Fenced.RecordToken(34).Write(33, "A").Value);
    }

    [Fact]
    public void The_same_token_may_write_again() =>
        Assert.Equal("later", FencedStorage.Fenced.Write(33, "A").Write(33, "later").Value);

    [Fact]
    public void Without_comparing_the_last_write_stays() =>
        Assert.Equal("A", FencedStorage.Open.Write(34, "B").Write(33, "A").Value);

    [Fact]
    public void Whatever_the_order_the_value_is_the_last_one_of_the_highest_token() =>
        Prop.ForAll(Gen.Choose(0, 5).ArrayOf().ToArbitrary(), tokens =>
        {
            var storage = FencedStorage.Fenced;
            foreach (var (at, token) in tokens.Index())
            {
                storage = storage.Write(token, $"{at}");
            }

            var last = tokens.Length == 0 ? null : $"{Array.LastIndexOf(tokens, tokens.Max())}";
            return storage.Value == last;
        }).QuickCheckThrowOnFailure();
}
