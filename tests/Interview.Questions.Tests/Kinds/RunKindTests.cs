using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Schedule;

namespace Interview.Questions.Tests.Kinds;

/// <summary>The kinds whose response is a run: schedule and claim.</summary>
public sealed class RunKindTests
{
    private readonly ScheduleQuestion _break = DrillSamples.Read<ScheduleQuestion>(DrillSamples.Schedule);
    private readonly ScheduleQuestion _set = DrillSamples.Read<ScheduleQuestion>(DrillSamples.Settable);
    private readonly ClaimQuestion _claim = DrillSamples.Read<ClaimQuestion>(DrillSamples.Claim);

    [Fact]
    public void Any_run_that_breaks_the_promise_is_right_and_is_compared_with_the_shortest()
    {
        var grade = _break.GradeAnswer(Canonical(_break, DrillSamples.LostUpdate(1, 0, 0, 0)));

        Assert.Equal(1, grade.Score);
        Assert.Equal(
            [
                "The run breaks it in 4 steps.", "No run does it in fewer steps.",
                "Of all 6 runs, 4 break it.",
            ],
            grade.Findings.Select(finding => finding.Plain));
        Assert.Equal("Break it", _break.Sort);
    }

    [Fact]
    public void A_run_that_breaks_nothing_is_wrong_and_says_so()
    {
        var grade = _break.GradeAnswer(Canonical(_break, DrillSamples.LostUpdate(0, 0, 0, 0)));

        Assert.Equal(0, grade.Score);
        Assert.Equal("After 4 steps, the invariant still holds.", Assert.Single(grade.Findings).Plain);
    }

    [Fact]
    public void The_right_answer_is_a_run_in_words_that_can_be_played()
    {
        Assert.Equal(4, _break.RightAnswer.Plain.Split('\n').Length);
        Assert.Contains(
            "href=\"/scenarios/lost-update?run=1.lost-update.2.1.", _break.RightAnswer.Html, StringComparison.Ordinal);
        Assert.Contains("Pause lasts: ", _set.RightAnswer.Plain, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "This isn't a valid run.")]
    [InlineData("holds", "This isn't a valid run.")]
    [InlineData("1.paxos.1.1..A", "This is a run of paxos")]
    [InlineData("1.lost-update.1.1..AA", "This run uses version 1")]
    [InlineData("1.lost-update.2.1.clients_9.AA", "This run cannot be set up.")]
    [InlineData("1.lost-update.2.1.clients_3.AA", "This run's settings don't match")]
    [InlineData("1.lost-update.2.1..", "Take at least one step")]
    [InlineData("1.lost-update.2.1..AZ", "This run is not possible. Step 2")]
    public void What_is_no_run_of_the_drill_is_refused_in_a_sentence(string submitted, string problem)
    {
        var reading = _break.Read(submitted);

        Assert.Null(reading.Response);
        Assert.StartsWith(problem, reading.Problem, StringComparison.Ordinal);
        Assert.EndsWith(".", reading.Problem, StringComparison.Ordinal);
    }

    // Defaults may be left out and the seed does not matter: equal answers have one form.
    [Fact]
    public void Equal_runs_have_one_response() => Assert.Equal(
        DrillSamples.LostUpdate(0, 1, 0, 0), Canonical(_break, "1.lost-update.2.77.clients_2.ABAA"));

    [Fact]
    public void An_answer_stored_before_a_setting_was_added_keeps_its_score() => Assert.Equal(
        1,
        _break.GradeAnswer(
            "1.lost-update.2.1.clients_2~~steps_2~~style_read-then-write~~view_one-schedule.ABAA").Score);

    [Fact]
    public void A_run_over_the_budget_is_wrong_with_the_counts()
    {
        var none = DrillSamples.Budget.Replace("crash: 1", "drop: 1", StringComparison.Ordinal);
        var one = DrillSamples.Read<ScheduleQuestion>(DrillSamples.Budget);
        var zero = DrillSamples.Read<ScheduleQuestion>(none);
        var run = Canonical(one, Interview.Simulation.Kernel.Runs.RunLink.Write(one.Drill.Search.Run!));

        Assert.Equal(1, one.GradeAnswer(run).Score);
        var grade = zero.GradeAnswer(run);
        Assert.Equal(0, grade.Score);
        Assert.Equal("It uses 1 crash; the limit is 1 lost message.", grade.Findings[1].Plain);
    }

    // B writes at 12 s; A writes when its pause from 2 s on is over.
    [Theory]
    [InlineData(15, 1)]
    [InlineData(7, 0)]
    public void Settings_are_an_answer_where_they_may_be_set(int pause, double score) =>
        Assert.Equal(score, _set.GradeAnswer(Canonical(_set, DrillSamples.Lease(pause))).Score);

    [Fact]
    public void A_response_of_older_rules_is_no_longer_right_and_can_still_be_described()
    {
        const string Old = "1.lost-update.0.1..ABAA";

        Assert.Equal(0, _break.GradeAnswer(Old).Score);
        Assert.Contains("version 0", _break.GradeAnswer(Old).Findings[0].Plain, StringComparison.Ordinal);
        Assert.NotEmpty(_break.Describe(Old).Plain);
        Assert.Throws<ArgumentException>(() => _break.GradeAnswer("nothing"));
    }

    [Fact]
    public void A_false_claim_is_refuted_by_a_run()
    {
        Assert.Equal(0, _claim.GradeAnswer("holds").Score);
        Assert.Equal(1, _claim.GradeAnswer(Canonical(_claim, DrillSamples.LostUpdate(0, 1, 0, 0))).Score);
        Assert.Equal(0, _claim.GradeAnswer(Canonical(_claim, DrillSamples.LostUpdate(0, 0, 0, 0))).Score);
        Assert.StartsWith("It is false: ", _claim.RightAnswer.Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void A_true_claim_is_believed()
    {
        var atomic = DrillSamples.Read<ClaimQuestion>(DrillSamples.Claim.Replace(
            "lost-update", "lost-update?style=atomic-increment", StringComparison.Ordinal));

        Assert.Equal("holds", Canonical(atomic, " Holds "));
        Assert.Equal(1, atomic.GradeAnswer("holds").Score);
        Assert.StartsWith("The claim holds. ", atomic.RightAnswer.Plain, StringComparison.Ordinal);
        var run = DrillSamples.Run(
            "lost-update", "clients=2&steps=2&style=atomic-increment&view=one-schedule", 1, 0);
        var grade = atomic.GradeAnswer(Canonical(atomic, run));
        Assert.Equal(0, grade.Score);
        Assert.StartsWith("The claim holds.", grade.Findings[^1].Plain, StringComparison.Ordinal);
    }

    private static string Canonical(Question question, string submitted)
    {
        var reading = question.Read(submitted);
        Assert.Null(reading.Problem);
        Assert.Equal(reading.Response, question.Read(reading.Response!).Response);
        return reading.Response!;
    }
}
