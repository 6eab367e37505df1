using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Tests;

public sealed class ListenerTests
{
    private const string UniqueKey = "Lets a unique key";

    [Theory]
    [InlineData("url-shortener", UniqueKey, "Put a unique key on the code, so there are no duplicates")]
    [InlineData("url-shortener", UniqueKey, "Don't forget the unique constraint on the code")]
    [InlineData("url-shortener", UniqueKey, "Instead of a lock I'd use a unique constraint")]
    [InlineData("url-shortener", UniqueKey, "no lock, a uniqe constriant on the code does it")]
    [InlineData("url-shortener", "Counts clicks", "clickEvent -> MQ -> consumer")]
    [InlineData("url-shortener", "Names a consequence", "Browsers cache a 301 and we lose clicks, so that's out")]
    [InlineData("ride-matching", "Searches neighboring", "fetch the rider's geohash and all 8 geohash neighbours")]
    [InlineData("ride-matching", "Keeps a search", "we can shard both Redis and the DB geographically")]
    [InlineData("chat", "Keeps \"typing\"", "We never store typing events in the database")]
    [InlineData("chat", "Says \"sent\"", "We don't ack the message until it's stored")]
    public void A_point_is_heard_in_loose_wording(string mock, string point, string text) =>
        Assert.True(Hears(mock, point, text));

    [Theory]
    [InlineData("url-shortener", UniqueKey, "we don't need a unique key here")]
    [InlineData("url-shortener", UniqueKey, "I don't think we need a unique constraint on the code")]
    [InlineData("url-shortener", UniqueKey, "A unique constraint on the code is overkill")]
    [InlineData("url-shortener", UniqueKey, "A unique constraint on the code isn't really needed")]
    [InlineData("url-shortener", UniqueKey, "We could add a unique constraint, but I wouldn't")]
    [InlineData("url-shortener", UniqueKey, "We could add a unique constraint. That's a bad idea.")]
    [InlineData("url-shortener", UniqueKey, "A unique constraint on the code? No.")]
    [InlineData("url-shortener", UniqueKey, "I'd skip the unique constraint on the code")]
    [InlineData("url-shortener", UniqueKey, "I thought about a unique constraint but decided against it")]
    [InlineData("url-shortener", UniqueKey, "We could add a unique constraint, but that won't scale")]
    [InlineData("url-shortener", UniqueKey, "What is a unique constraint on the code?")]
    [InlineData("url-shortener", "Counts clicks", "I wouldn't send clicks to a queue, just update the row")]
    [InlineData("url-shortener", "Counts clicks", "Click events don't go to a queue")]
    [InlineData("url-shortener", "Gets about 70", "That's about 9 writes a second and 90 reads a second")]
    [InlineData("chat", "Keeps \"typing\"", "We store typing events in the database")]
    public void A_negated_rejected_or_wrong_point_is_not_heard(string mock, string point, string text) =>
        Assert.False(Hears(mock, point, text));

    [Theory]
    [InlineData("I'd go with last write wins", true)]
    [InlineData("I wouldn't use last write wins", false)]
    [InlineData("Last write wins won't work here", false)]
    [InlineData("With last write wins one version gets clobbered, so that is out", false)]
    public void A_red_flag_is_heard_only_if_it_is_proposed(string text, bool isHeard) => Assert.Equal(
        isHeard, GetListener(new PlayedMock("file-sync").MockState).Detects(new Phrases("last write wins"), new(text)));

    [Theory]
    [InlineData("base62 7 characters billion, key value code, click kafka, cache ttl, unique key, 301 cache")]
    [InlineData("thundering herd singleflight others wait")]
    [InlineData("I'd use click kafka, cache ttl, random counter, unique constraint, and browser cache")]
    [InlineData("click kafka\ncache ttl\nrandom counter\nunique constraint")]
    [InlineData("click kafka and cache ttl and random counter and unique constraint")]
    [InlineData("keywords: click queue async cache ttl purge random counter collision unique constraint 301 browser")]
    public void A_list_of_keywords_makes_no_point(string text)
    {
        var state = new PlayedMock().MockState;

        Assert.True(Listener.IsKeywordList(new(text)));
        Assert.DoesNotContain(state.Script.Points, point => GetListener(state).Detects(point, new(text)));
    }

    [Theory]
    [InlineData("70 writes/s, 4.2k reads/s")]
    [InlineData("client -> gateway -> kafka -> flink -> db")]
    [InlineData("Redis stores driver locations, expires old entries")]
    [InlineData("stream: shard on adId, 1 week retention")]
    [InlineData("optimistic locking with a version column, loser retries")]
    public void Shorthand_is_not_a_list_of_keywords(string text) => Assert.False(Listener.IsKeywordList(new(text)));

    [Fact]
    public void Passages_join_short_sentences_but_not_lines_or_keyword_lists() => Assert.Equal(
        ["It's a cache.  It has a TTL.", "kafka redis cdn shard quorum", "That's all."],
        Listener.SplitPassages(new("It's a cache.  It has a TTL. kafka redis cdn shard quorum\nThat's all."))
            .Select(passage => passage.Text));

    [Fact]
    public void Speech_without_punctuation_is_split_into_passages() => Assert.Equal(
        [40, 40, 20],
        Listener.SplitPassages(new(string.Join(' ', Enumerable.Repeat("and then we store it", 20))))
            .Select(passage => passage.Length));

    [Fact]
    public void The_closest_passage_ranks_first_even_if_it_is_not_heard()
    {
        var state = new PlayedMock().MockState;
        var point = state.Script.Points.Single(point => point.Text.StartsWith(UniqueKey, StringComparison.Ordinal));
        Utterance[] passages = [new("Clicks go to a queue"), new("the db throws for the second guy")];

        Assert.False(GetListener(state).Detects(point, passages[1]));
        Assert.Same(passages[1], GetListener(state).Rank(point, passages, passage => passage).First());
    }

    private static Listener GetListener(MockState state) => Listener.ForMock(state.Bank, state.Mock);

    private static bool Hears(string mock, string pointStart, string text)
    {
        var state = new PlayedMock(mock).MockState;
        var point = state.Script.Points.Single(point => point.Text.StartsWith(pointStart, StringComparison.Ordinal));
        return GetListener(state).Detects(point, new Utterance(text));
    }
}
