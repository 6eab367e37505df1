using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Tests;

/// <summary>Tests interviewer behavior that the full transcripts don't cover.</summary>
public sealed class ConductTests
{
    private const string Full = "Random codes can collide and a counter can be guessed, so I'd take random ones, "
        + "and let a unique constraint reject the second.";

    private readonly PlayedRound _round = new();

    [Theory]
    [InlineData("yes", 0)]
    [InlineData("The second one, please.", 1)]
    [InlineData("no", -1)]
    public void A_word_picks_one_of_the_offers(string reply, int offer)
    {
        _round.Say("how many?");
        var offers = QuestionResponder.ListSuggestions(_round.Round);

        Assert.Equal(offer < 0 ? _round.Round.Script.Replies.Unknown[0] : offers[offer].Says, _round.Say(reply));
    }

    [Fact]
    public void Without_an_offer_such_a_word_is_no_question() => Assert.Empty(_round.Say("the first one"));

    [Fact]
    public void The_same_answer_is_never_given_in_the_same_words()
    {
        var answer = _round.Say("What latency do we need?");

        Assert.Equal("That's all I know about it. What would you pick?", _round.Say("And for writes?"));
        Assert.Equal($"As I said: {answer}", _round.Say("How fast does a redirect have to be?"));
    }

    [Fact]
    public void A_question_is_repeated_and_stays_open()
    {
        var question = _round.Skip(3);

        Assert.Equal($"Sure, once more. {question}", _round.Say("Can you repeat the question?"));
        Assert.Equal(question, _round.Round.Open!.Words);
    }

    [Fact]
    public void A_question_that_the_candidate_answers_alone_is_no_question()
    {
        _round.Skip(2);

        Assert.Empty(_round.Say("Do links expire? They can, so the row has a date."));
    }

    [Theory]
    [InlineData("That's 700,000 clicks per second.", "How did you get 700,000 clicks per second?")]
    [InlineData("So 7 writes/s.", "How did you get 7 writes/s?")]
    [InlineData("writes = 6M / hour = 1.7K/s", "How did you get 1.7K/s?")]
    [InlineData("Writes peak at 700 QPS, and reads at 40k.", "")]
    [InlineData("That's 22 B links in ten years.", "")]
    [InlineData("That's 900 B links in ten years.", "How did you get 900 B links?")]
    [InlineData("We keep 500 B per link for ten years.", "")]
    [InlineData("Storage comes to 11 PB.", "How did you get 11 PB?")]
    [InlineData("A code of four characters will do.", "How did you get four characters?")]
    [InlineData("I'd run 5k app servers.", "How did you get 5k app servers?")]
    [InlineData("Storage grows by 3 GB a day, and 20 servers can take 21,000 reads a second.", "")]
    public void A_number_that_is_far_off_is_asked_about(string estimate, string reply)
    {
        _round.Skip(1);

        Assert.Equal(reply, _round.Say(estimate));
    }

    [Fact]
    public void Servers_are_held_against_the_traffic_and_not_against_the_rows_that_it_reads()
    {
        var round = new PlayedRound("hotel-booking");
        round.Skip(1);

        Assert.Equal("How did you get 9,000 servers?", round.Say("We need 9,000 servers for this."));
    }

    [Theory, InlineData("4.5k"), InlineData("4.5 k"), InlineData("4.5e3"), InlineData("4 500")]
    public void A_correct_estimate_earns_the_point_in_any_notation(string reads)
    {
        _round.Skip(1);

        var reply = _round.Say($"So 75 writes/s and {reads} reads/s");

        Assert.DoesNotContain("reads/s?", reply, StringComparison.Ordinal);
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

        Assert.Equal(["How did you get 900 TB?"], _round.AdvanceTo(TimeSpan.FromMinutes(1)));
        Assert.False(RuleFindings.Collect(_round.Round).Points[new MockPlace(1, 0)].IsHelped);
    }

    [Fact]
    public void A_red_flag_that_is_denied_is_none()
    {
        _round.Skip(2);

        Assert.Empty(_round.Say("I would not use MD5 here."));
    }

    [Fact]
    public void Forty_five_minutes_of_clarifying_do_not_pass_in_silence() => Assert.Equal(
        [
            "What are you thinking about?",
            "We're at five minutes. Let's put some numbers on it.",
            "We have 23 minutes left, and no design yet. Let's move on.",
            "Five minutes left. What worries you most about this design?",
            "That's our time. Thanks, I enjoyed this.",
        ],
        _round.AdvanceTo(TimeSpan.FromHours(1)));

    [Fact]
    public void The_times_follow_the_length_of_the_round() => Assert.Contains(
        "We're at seven minutes. Let's put some numbers on it.",
        new PlayedRound(minutes: 60).AdvanceTo(TimeSpan.FromMinutes(7)));

    [Fact]
    public void The_interviewer_never_speaks_while_the_candidate_types_or_the_clock_stands()
    {
        _round.Add([new(MockRole.Interviewer, MockEventKind.Paused)]);

        Assert.Empty(_round.AdvanceTo(TimeSpan.FromMinutes(6)));
        Assert.Empty(new PlayedRound { MaxIdle = TimeSpan.FromSeconds(2) }.AdvanceTo(TimeSpan.FromMinutes(6)));
    }

    [Theory]
    [InlineData(InterviewLevel.Mid, "GoOn Dive")]
    [InlineData(InterviewLevel.Senior, "Harder GoOn Dive")]
    [InlineData(InterviewLevel.Staff, "Harder Cost GoOn Dive")]
    public void The_level_decides_how_far_a_full_answer_is_pushed(InterviewLevel level, string moves)
    {
        var round = new PlayedRound(level: level);
        round.Skip(3);
        var before = round.Round.Lines.Length;

        while (round.Round.Dive == 0)
        {
            round.Say(Full);
        }

        Assert.Equal(
            moves, string.Join(' ', round.Round.Lines.Skip(before).Select(line => line.Cue?.Move).OfType<CueKind>()));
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
