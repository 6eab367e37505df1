using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Tests;

/// <summary>What the rules hear in a conversation, for a partner's script, old reports, and <c>hear</c>.</summary>
public sealed class RuleFindingsTests
{
    private readonly PlayedRound _round = new();

    [Theory, InlineData("4.5k"), InlineData("4.5 k"), InlineData("4.5e3"), InlineData("4 500")]
    public void A_correct_estimate_earns_the_point_in_any_notation(string reads)
    {
        _round.Skip(1);

        _round.Say($"So 75 writes/s and {reads} reads/s");

        Assert.Contains(new MockPlace(1, 0), RuleFindings.Collect(_round.Round).Points.Keys);
    }

    [Theory]
    [InlineData("So 75 writes/s and 450 k reads/s", false)]
    [InlineData("So 75 000 writes/s and 4.5k reads/s", false)]
    [InlineData("In year 1 100 writes/s and 4.5k reads/s", true)]
    public void An_estimate_earns_the_point_if_one_of_its_readings_is_correct(string estimate, bool isMet)
    {
        _round.Skip(1);

        _round.Say(estimate);

        Assert.Equal(isMet, RuleFindings.Collect(_round.Round).Points.ContainsKey(new MockPlace(1, 0)));
    }

    [Fact]
    public void The_results_of_the_sheet_count_like_spoken_numbers()
    {
        _round.Skip(1);
        _round.Write(MockDocument.Results, "writes = 6M / day = 69/s\nreads = 360M / day = 4.2K/s\nstorage = 900 TB");

        Assert.False(RuleFindings.Collect(_round.Round).Points[new MockPlace(1, 0)].IsHelped);
    }

    [Theory]
    [InlineData("Can use Kafka as the broker", false)]
    [InlineData("Could store the links in DynamoDB", false)]
    [InlineData("Could use Redis?", false)]
    [InlineData("Will need to keep links for years", false)]
    [InlineData("Any server can answer a click", false)]
    [InlineData("What we do is expire old links", false)]
    [InlineData("can i use redis", true)]
    [InlineData("do links expire", true)]
    [InlineData("what's the latency target", true)]
    [InlineData("how many users are there", true)]
    [InlineData("Do links expire? They can, so the row has a date.", false)]
    public void After_Clarify_shorthand_is_a_statement(string message, bool isQuestion)
    {
        var round = SingleMessageRound.Create(PlayedRound.Bank, _round.Round.Mock, message);

        Assert.Equal(isQuestion, round.GetLines(CueKind.Answer).Any());
    }

    [Fact]
    [Trait("Category", "Sampled")]
    public void Buzzwords_meet_no_point_in_any_mock()
    {
        Assert.All(Sweep.Sample(PlayedRound.Bank.Mocks), mock =>
        {
            var round = new PlayedRound(mock.Slug, InterviewLevel.Staff);
            foreach (var stage in Enumerable.Range(1, mock.Stages.Length - 1))
            {
                round.Skip(stage);
                round.Say("use microservices");
                round.Say("more servers");
                round.Say("We use Kafka and Redis, because they scale.");
            }

            Assert.Empty(RuleFindings.Collect(round.Round).Points.Select(point => $"{point.Key}: {point.Value.Quote}"));
        });
    }
}
