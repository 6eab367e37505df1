using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Rounds;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Tests;

/// <summary>The outcomes of the solo conversations that data format 6 stored.</summary>
public sealed class VerdictTests
{
    [Fact]
    public void Every_stored_round_keeps_its_tests_and_points() => Assert.All(
        [StoredRound.Reviewed, StoredRound.UnderWay, StoredRound.WithAssistant],
        stored =>
        {
            var played = stored.Resume();

            Assert.All([Load(played).Review, Compute(played).Review], review =>
            {
                Assert.Equal(stored.Tests, review.Tests);
                Assert.Equal(stored.Marks.Values, review.Points.Select(point => point.Score));
            });
        });

    [Fact]
    public void An_unreviewed_round_has_its_tests_but_nothing_that_was_only_heard_counts()
    {
        var verdict = Load(StoredRound.Unreviewed.Resume());

        Assert.Equal(StoredRound.Reviewed.Tests, verdict.Review.Tests);
        Assert.Equal((false, ""), (verdict.IsReviewed, verdict.Headline));
        Assert.NotEmpty(verdict.Review.Flags);
        Assert.DoesNotContain(verdict.Review.Flags, flag => flag.Counts);
        Assert.All(verdict.Review.ReviewablePoints, point => Assert.Null(point.Proof));
        Assert.DoesNotContain(verdict.Next, step => step.Why.Contains("own review", StringComparison.Ordinal));
    }

    [Fact]
    public void The_weak_candidate_works_on_a_red_flag_a_missed_test_and_a_deep_dive()
    {
        var next = Compute(StoredRound.Reviewed.Resume()).Next;

        Assert.Equal(3, next.Length);
        Assert.Equal(("ordering/unique-ids", "two URLs can end up with the same code"), (next[0].Subject, next[0].Why));
        Assert.StartsWith("you missed the ", next[1].Why, StringComparison.Ordinal);
        Assert.Equal("by your own review, 1 of 2 answers in Defend lacked the mid-level answer", next[2].Why);
    }

    [Fact]
    public void A_stage_that_took_twice_its_time_is_named()
    {
        var round = new PlayedRound { Now = TimeSpan.FromMinutes(12) };
        round.Skip(1);

        Assert.Equal("“Clarify” took 12 minutes instead of 5.", Assert.Single(Load(round).Overruns));
    }

    [Fact]
    public void Every_mock_has_advice_for_a_round_with_next_to_nothing_in_it() =>
        Assert.All(PlayedRound.Bank.Mocks, mock =>
        {
            var played = new PlayedRound(mock.Slug, InterviewLevel.Mid);
            played.Draw("Box");

            Assert.NotEmpty(Load(played).Next);
        });

    [Theory]
    [InlineData("We get 900,000 writes a second and 5 reads a second.")]
    [InlineData("I like to feed my dog in the park.")]
    public void A_wrong_or_missing_estimate_fails_its_test(string answer)
    {
        var played = new PlayedRound();
        played.Skip(1);
        played.Say(answer);

        var tests = Load(played).Review.Tests;

        Assert.False(Assert.Single(tests, test => test.Kind == TestKind.Estimate).IsPassed);
    }

    [Theory]
    [InlineData("2", 16, 2, 5)]
    [InlineData("3", 7, 1, 1)]
    public void Only_earlier_rounds_count_what_was_not_asked(string version, int points, int dives, int tests)
    {
        var played = WithVersion(new PlayedRound("web-crawler"), version);
        Array.ForEach([1, 2, 3], played.Skip);
        played.Add([RoundAgenda.Ask(3, 0), .. RoundAgenda.BeginStage(4), RoundAgenda.Ask(4, 0)]);

        var review = Load(played).Review;

        Assert.Equal((points, dives, tests), (review.Points.Length, review.Dives.Length, review.Tests.Length));
    }

    [Fact]
    public void A_stored_verdict_is_not_graded_again()
    {
        var verdict = Load(StoredRound.Reviewed.Resume()) with
        {
            Headline = "Senior: yes. Staff: not yet.",
            Criteria = [new(IsMet: false, "Deep dives", "1 of 3", "It takes 2 at this level.")],
        };
        var empty = new PlayedRound();
        empty.Add([ReviewLog.CreateEvent(verdict)]);

        var loaded = RoundVerdict.Load(empty.Round, new ReviewLog(empty.Session.Events));

        Assert.Equal("Senior: yes. Staff: not yet.", loaded.Headline);
        Assert.Equal(verdict.Review.ComputeScore(), loaded.Review.ComputeScore());
        Assert.Equal<TestedAnswer>(verdict.Review.Tests, loaded.Review.Tests);
        Assert.Equal([GradedDive.None, (int)InterviewLevel.Mid], loaded.Review.Dives.Select(dive => dive.Depth));
        Assert.Equal<Criterion>(verdict.Criteria, loaded.Criteria);

        var reviewedAgain = RoundVerdict.Compute(empty.Round, new ReviewLog(empty.Session.Events));
        Assert.Equal(verdict.Headline, reviewedAgain.Headline);
        Assert.Equal<Criterion>(verdict.Criteria, reviewedAgain.Criteria);
    }

    [Fact]
    public void What_an_earlier_round_had_shown_does_not_count()
    {
        var played = StoredRound.Unreviewed.Resume();

        played.Add([new Cue(CueKind.Repeated).Say(), new Cue(CueKind.Repeated, "2+9").Say()]);

        Assert.Equal([true, false, false, true, true], Load(played).Review.Tests.Select(test => test.IsRepeat));
        Assert.Equal((2, 0), (Load(played).Review.Tested.Count, Load(played).Review.Tested.Sum));
    }

    [Fact]
    public void An_assistants_marks_lead_to_next_steps_but_change_no_test()
    {
        var played = StoredRound.WithAssistant.Resume();
        var review = new AiReviewParser(played.Round).ParsePasted("""
            {"critique": ["Codes collide."], "points": [{"id": "p6", "quote": "never typed here"}],
             "flags": [{"id": "f1", "quote": "look it up, then insert"}]}
            """)!;

        played.Add([ReviewLog.CreateEvent(review)]);

        var verdict = Compute(played);
        Assert.Equal("never typed here", verdict.Review.Points.Single(point => point.Score > 0).Proof!.Quote);
        Assert.StartsWith("your assistant ", verdict.Next[0].Why, StringComparison.Ordinal);
        Assert.Equal(StoredRound.WithAssistant.Tests, verdict.Review.Tests);
    }

    [Fact]
    public void A_conversation_continues_in_steps_from_its_stage_and_its_time_but_only_once()
    {
        var played = StoredRound.UnderWay.Resume();

        played.Add(SoloRound.Continue(played.Round));

        var solo = SoloRound.Of(played.Round)!;
        Assert.Equal(("Design", 90), (solo.Current!.Section, solo.Seconds));
        Assert.Empty(SoloRound.Continue(played.Round));
    }

    [Fact]
    public void A_conversation_that_has_reached_a_drill_or_has_an_assistant_does_not_continue_in_steps() => Assert.All(
        [DrillTests.PlayToTheFixes(), StoredRound.WithAssistant.Resume()],
        played => Assert.Empty(SoloRound.Continue(played.Round)));

    private static PlayedRound WithVersion(PlayedRound played, string version)
    {
        var events = played.Session.Events;
        played.Session = played.Session with { Events = events.SetItem(0, events[0] with { Text = version }) };
        return played;
    }

    private static RoundVerdict Load(PlayedRound played) =>
        RoundVerdict.Load(played.Round, new ReviewLog(played.Session.Events));

    private static RoundVerdict Compute(PlayedRound played) =>
        RoundVerdict.Compute(played.Round, new ReviewLog(played.Session.Events));
}
