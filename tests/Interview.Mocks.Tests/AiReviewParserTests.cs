using System.Text.Json;
using Interview.Mocks.Prompts;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Tests;

/// <summary>Replies as chat apps and editors deliver them.</summary>
public sealed class AiReviewParserTests
{
    private const string Quote = "find the row by its \"code\"";
    private const string Comment = "Say what \"hot\" means: {code} isn't enough.";

    private const string Reply = """
        {
          "critique": ["Say what \"hot\" means: {code} isn't enough."],
          "points": [{"id": "p6", "quote": "find the row by its \"code\", and"}, {"id": "p7", "quote": "a b c d e"}],
          "dives": [{"id": "d1", "quote": "each server leases a range of IDs", "level": "mid"}]
        }
        """;

    private readonly PlayedRound _round = new();

    public AiReviewParserTests()
    {
        _round.Say("I'd find the row by its \"code\", and count the click afterward.");
        _round.Write(MockDocument.Notes, "Each server leases a range of IDs");
    }

    [Theory]
    [InlineData("\n", "\r\n")]
    [InlineData("\n", "\n> ")]
    [InlineData(" ", "\u00a0")]
    [InlineData("\"", "”")]
    [InlineData("\\\"", "\"")]
    [InlineData("[", "\\[")]
    [InlineData("{\"", "{\u200b\"")]
    [InlineData("row by", "row\nby")]
    [InlineData("}]", "},]")]
    [InlineData("\"mid\"", "\"Mid-level\"")]
    [InlineData("\"p6\"", "\"P6\"")]
    [InlineData("of IDs", "of IDs.")]
    public void A_reply_survives_copying(string original, string copied)
    {
        var reply = Reply.Replace(original, copied, StringComparison.Ordinal);
        var chat = $"{ReviewPrompt.BuildText(_round.Round)}\nSure!\n```json\n{reply}\n```\nWant more on /{{code}}?";

        var review = new AiReviewParser(_round.Round).Parse(chat)!;

        Assert.Equal(Comment, Assert.Single(review.Critique));
        Assert.Equal("2.0", Assert.Single(review.Marks).Key);
        Assert.Equal((0, 1), (Assert.Single(review.Dives).Level, review.UnverifiedQuotes));
    }

    [Fact]
    public void The_prompt_a_cut_off_reply_and_an_oversized_one_are_no_review() => Assert.All(
        [ReviewPrompt.BuildText(_round.Round), Reply[..^20], Reply.PadRight(AiReviewParser.MaxLength + 1)],
        text => Assert.Null(new AiReviewParser(_round.Round).Parse(text)));

    [Fact]
    public void Comments_in_objects_are_kept_and_a_malformed_mark_spoils_no_other()
    {
        var review = new AiReviewParser(_round.Round).ParsePasted("""
            {"critique": [{"rank": 1, "issue": "Codes collide.", "fix": "Lease ranges."}, "Cache the hot links."],
             "opinion": "Mid-level, for now.", "flags": "none",
             "points": [7, {"id": "p6", "quote": "find the row by its \"code\", and"}]}
            """)!;

        Assert.Equal<string>(["Codes collide.\nLease ranges.", "Cache the hot links."], review.Critique);
        Assert.Equal(("Mid-level, for now.", "2.0"), (review.Opinion, Assert.Single(review.Marks).Key));
    }

    [Theory]
    [InlineData("## Critique\n1. **Codes collide.**\n\n| p6 | \"find the row by its code\" |")]
    [InlineData("{\"critique\": [\"Codes collide, and")]
    public void A_reply_in_another_shape_is_kept_whole_without_marks(string reply)
    {
        var review = new AiReviewParser(_round.Round).ParsePasted(reply)!;

        Assert.Equal((reply, true, 0), (review.Text, review.IsTextOnly, review.Marks.Count));
    }

    [Fact]
    public void The_prompt_is_not_kept_as_a_reply() =>
        Assert.Null(new AiReviewParser(_round.Round).ParsePasted(ReviewPrompt.BuildText(_round.Round)));

    [Fact]
    public void The_prompt_has_the_drawing_and_the_tests_but_no_unasked_drill()
    {
        var played = StoredRound.Unreviewed.Resume();
        played.Draw("API → \"Hot\" cache: GET");

        var text = ReviewPrompt.BuildText(played.Round);

        Assert.Contains("  n1[\"#34;Hot#34; cache\"]\n  n0 -->|\"GET\"| n1", text, StringComparison.Ordinal);
        Assert.Contains("Prediction not passed: Two customers", text, StringComparison.Ordinal);
        Assert.DoesNotContain("ID worker freezes", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{0}", Quote)]
    [InlineData("{0}", "I’d  FIND the row by its “code”, and")]
    [InlineData("<think>I answer {points}.</think>{0}", Quote)]
    [InlineData("Here is my review:\n```json\n{0}\n```\nGood luck!", Quote)]
    public void A_point_is_met_where_the_candidate_s_line_has_the_quotation(string around, string quote)
    {
        var review = Parse(around.Replace("{0}", Point("p6", quote), StringComparison.Ordinal));

        var (place, proof) = Assert.Single(review!.Marks);
        Assert.Equal(("2.0", _round.Round.Lines[^1].Number, EvidenceSource.Model), (place, proof.Line, proof.By));
    }

    [Theory]
    [InlineData("p6", "find the row by its primary key")]
    [InlineData("p6", "find the row")]
    [InlineData("p6", null)]
    [InlineData("p6", "Design a URL shortener like Bitly")]
    [InlineData("p16", Quote)]
    [InlineData("f1", Quote)]
    public void An_entry_is_dropped_where_its_words_or_id_are_not_right(string id, string? quote) =>
        Assert.Null(Parse(Point(id, quote)));

    [Fact]
    public void One_quotation_earns_one_point_and_flags_and_dives_take_one_too()
    {
        var review = Parse(JsonSerializer.Serialize(new
        {
            points = new[] { Entry("p6", Quote), Entry("p7", Quote) },
            flags = new[] { Entry("f4", "and count the click afterward"), Entry("f1", "a 301 is always right") },
            dives = new[] { Entry("d1", Quote), Entry("d2", "I weighed all of it") },
        }));

        Assert.Equal(["2.0", "flag-3"], review!.Marks.Keys.Order(StringComparer.Ordinal));
        var pick = Assert.Single(review.Dives);
        Assert.Equal((0, 1, Quote), (pick.Dive, pick.Level, pick.Proof!.Quote));

        object Entry(string id, string quote) => new { id, quote, level = "senior" };
    }

    private static string Point(string id, string? quote) =>
        JsonSerializer.Serialize(new { points = new[] { new { id, quote } } });

    private ModelReview? Parse(string reply) => new AiReviewParser(_round.Round).Parse(reply);
}
