using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.History;
using Interview.Questions.Kinds.Predict;

namespace Interview.Questions.Tests.Kinds;

/// <summary>The drills whose response is picked or typed: fix, predict and history.</summary>
public sealed class PickedKindTests
{
    private readonly FixQuestion _fix = DrillSamples.Read<FixQuestion>(DrillSamples.Fix);
    private readonly PredictQuestion _predict = DrillSamples.Read<PredictQuestion>(DrillSamples.Predict);
    private readonly HistoryQuestion _history =
        DrillSamples.Read<HistoryQuestion>(DrillSamples.History, DrillSamples.Block);

    [Theory]
    [InlineData("1", 1, "Everything holds")]
    [InlineData("0,1", 0.5, "Everything holds and the work gets done, with 2 switched on; 1 would do.")]
    [InlineData("0", 0, "Requirement not met: “Storage never accepts")]
    public void The_fewest_that_hold_are_right_and_more_are_half_right(string set, double score, string finding)
    {
        var grade = _fix.GradeAnswer(set);

        Assert.Equal(score, grade.Score);
        Assert.StartsWith(finding, grade.Findings[0].Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void What_no_longer_works_is_named()
    {
        var stops = DrillSamples.Read<FixQuestion>(DrillSamples.Fix.Replace("<= 12", "< 12", StringComparison.Ordinal));

        Assert.Contains("less than 12", stops.GradeAnswer("1").Findings[0].Plain, StringComparison.Ordinal);
        Assert.Equal("None of these", stops.RightAnswer.Plain);
    }

    [Theory]
    [InlineData("1,0,1", "0,1")]
    [InlineData(" 2 ", "2")]
    [InlineData("3", null)]
    [InlineData("", null)]
    [InlineData("-1", null)]
    [InlineData("0;1", null)]
    public void A_set_of_fixes_has_one_form(string submitted, string? response) =>
        Assert.Equal(response, _fix.Read(submitted).Response);

    [Fact]
    public void A_set_of_fixes_is_described_by_its_labels()
    {
        Assert.Equal("Check the token", _fix.RightAnswer.Plain);
        Assert.Equal("Renew the lease + Check the <code>token</code>", _fix.Describe("0,1").Html);
    }

    [Fact]
    public void The_scenario_after_a_fix_has_what_was_switched_on()
    {
        var link = _fix.ScenarioAfter("1");

        Assert.StartsWith("lease-and-fence?", link, StringComparison.Ordinal);
        Assert.Contains("pause=15", link, StringComparison.Ordinal);
        Assert.Contains("fencing=on", link, StringComparison.Ordinal);
        Assert.Contains("renewal=off", link, StringComparison.Ordinal);
    }

    // Three clients lose no update only if they run serially: 3! = 6 of 90 interleavings.
    [Theory]
    [InlineData("6", "6", 1)]
    [InlineData("  6.0 ", "6.0", 1)]
    [InlineData("15", "15", 0)]
    [InlineData("SIX  or so", "six or so", 0)]
    public void A_prediction_is_right_if_it_says_the_fact(string submitted, string response, double score)
    {
        Assert.Equal(response, _predict.Read(submitted).Response);
        Assert.Equal(score, _predict.GradeAnswer(response).Score);
        Assert.Contains("6", _predict.GradeAnswer(response).Findings[0].Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void A_prediction_that_is_chosen_must_be_one_of_the_choices()
    {
        var chosen = DrillSamples.Read<PredictQuestion>("""
            kind: predict
            scenario: quorum?n=3&w=2&r=2&down=2
            ask: works
            """);

        Assert.Equal("neither", chosen.Read("Neither").Response);
        Assert.StartsWith("Choose one of", chosen.Read("nothing").Problem, StringComparison.Ordinal);
        Assert.Equal("neither", chosen.RightAnswer.Plain);
    }

    [Theory]
    [InlineData("")]
    [InlineData(" \n ")]
    [InlineData("a\0b")]
    [InlineData("a text that is much longer than any prediction")]
    public void A_prediction_is_a_short_text(string submitted) => Assert.NotNull(_predict.Read(submitted).Problem);

    [Fact]
    public void A_history_is_what_the_checker_says_with_the_contradiction_as_the_reason()
    {
        Assert.Equal("Sequentially consistent, but not linearizable", _history.RightAnswer.Plain);
        Assert.Equal((1, 0), (_history.GradeAnswer("sequential").Score, _history.GradeAnswer("linearizable").Score));
        var reason = _history.GradeAnswer("linearizable").Findings[0].Plain;
        Assert.Contains("B: read x, gets 1 (10 to 30); C: read x, gets 0 (40 to 60)", reason, StringComparison.Ordinal);
        Assert.Equal("Linearizable", _history.Describe("linearizable").Plain);
        Assert.NotNull(_history.Read("both").Problem);
        Assert.Contains("B 10..30", _history.Prompt.Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void Transactions_are_asked_for_their_anomaly()
    {
        var skew = DrillSamples.Read<HistoryQuestion>(
            "kind: history\nasks: anomaly", "```history\nax1 ry / ay1 rx\n```");

        Assert.Equal((1, 0), (skew.GradeAnswer("write-skew").Score, skew.GradeAnswer("none").Score));
    }
}
