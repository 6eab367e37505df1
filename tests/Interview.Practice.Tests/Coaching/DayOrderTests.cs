using Interview.Practice.Coaching;

namespace Interview.Practice.Tests.Coaching;

/// <summary>Which topics a day visits, and how it's divided into sittings.</summary>
public sealed class DayOrderTests
{
    private static readonly List<string> Topics = [.. SavedSyllabus.WithRound.Topics.Select(topic => topic.Slug)];

    private readonly Learner _learner = Learner.InRound(minutes: 45);

    [Fact]
    public void First_visits_go_to_the_quizs_misses_then_new_topics_and_then_the_rest()
    {
        _learner.AnswerInQuiz(1, Topics[90], isRight: false);
        _learner.AnswerInQuiz(1, Topics[7], isRight: false);
        _learner.AnswerInQuiz(1, Topics[3], isRight: true);
        _learner.AnswerInQuiz(1, Topics[0], isRight: true);

        var order = _learner.On(1).Queue.List().Take(32).Select(next => Topics.IndexOf(next.Subject));

        Assert.Equal([7, 90, 1, 2, 4, 5, 6, .. Enumerable.Range(8, 22), 0, 3, 30], order);
    }

    [Theory, InlineData(0), InlineData(1)]
    public void A_miss_in_the_quiz_is_never_checked_off_by_its_own_wrong_answer(int quizDay)
    {
        List<string> missed = [Topics[9], Topics[15], Topics[17]];
        missed.ForEach(topic => _learner.AnswerInQuiz(quizDay, topic, isRight: false));

        Assert.Equal(0, _learner.On(1).List[Activity.Topics]!.Progress);
        Assert.Equal(missed, _learner.On(1).Queue.Missed);

        var evening = _learner.Study(1);
        Assert.Equal(missed, evening.Visits.All.Where(IsMissed).Select(visit => visit.Subject));
        Assert.All(missed, topic => Assert.True(evening.Progress.Answers[topic].Results.Length > 1));

        static bool IsMissed(Visit visit) => visit.Reason == VisitReason.Missed;
    }

    [Fact]
    public void Returning_topics_get_two_thirds_of_the_day_while_new_ones_wait_and_misses_come_first()
    {
        Topics[..10].ForEach(topic => _learner.Answer(1, $"{topic}#0", isRight: true));
        Topics[10..20].ForEach(topic => _learner.Answer(2, $"{topic}#0", isRight: false));

        var visits = _learner.Study(3).Visits;

        var due = visits.All.Where(visit => visit.Reason == VisitReason.Due).ToList();
        Assert.Equal(Topics[10..(10 + due.Count)], due.Select(visit => visit.Subject));
        Assert.InRange(due.Sum(visit => visit.Minutes), 30 - 5.5, 30 + 5.5); // A visit takes up to 5.5 minutes.
        Assert.Contains(visits.All, visit => visit.Reason == VisitReason.New);
    }

    [Fact]
    public void Spare_time_brings_back_topics_that_are_not_solid_before_any_other_topic()
    {
        Topics[..30].ForEach(topic => _learner.Answer(1, $"{topic}#0", isRight: true));
        _learner.Answer(2, $"{Topics[1]}#1", isRight: true);
        _learner.Answer(2, $"{Topics[1]}#2", isRight: true);

        var next = _learner.On(2).Queue.List().Take(30).ToList();

        Assert.Equal([0, .. Enumerable.Range(2, 29)], next.Select(visit => Topics.IndexOf(visit.Subject)));
        Assert.All(next[..29], visit => Assert.Equal(VisitReason.Early, visit.Reason));
    }

    /// <summary>A decision that works takes 4 minutes. One that breaks takes 4.5, and a lesson first 2.5.</summary>
    [Theory]
    [InlineData("++", "0 1")]
    [InlineData("+--", "0 1 1'")]
    [InlineData("--+", "0 1 2 0'")]
    [InlineData("---", "0 1 2 0' 1'")]
    public void A_sitting_ends_after_eight_minutes_with_a_second_try_at_each_shaky_topic(string results, string visits)
    {
        _learner.Sit(1, results);

        var today = _learner.On(1);
        Assert.Equal(visits, string.Join(' ', today.Visits.Sitting.Select(Describe)));
        Assert.Null(today.Visits.Open);
        Assert.False(today.List[Activity.Topics]!.IsDone);

        static string Describe(Visit visit) =>
            $"{Topics.IndexOf(visit.Subject)}{(visit.Reason == VisitReason.SecondTry ? "'" : "")}";
    }

    [Fact]
    public void A_finished_day_stays_finished_after_a_quiz_and_the_miss_leads_tomorrow()
    {
        var finished = _learner.Study(1).List;

        _learner.AnswerInQuiz(1, Topics[90], isRight: false);

        Assert.Empty(_learner.On(1).List.Left);
        Assert.Equal(finished.Minutes, _learner.On(1).List.Minutes);
        Assert.Equal(Topics[90], _learner.On(2).Queue.List().First(next => next.Reason != VisitReason.Due).Subject);
    }

    [Fact]
    public void A_sitting_after_the_days_time_is_up_gets_its_whole_length()
    {
        var sittings = _learner.Study(1).Visits.SittingNumber;

        _learner.Sit(1);

        var visits = _learner.On(1).Visits;
        Assert.Equal(sittings + 1, visits.SittingNumber);
        Assert.InRange(visits.SittingMinutes, 8, 12);
        Assert.Empty(_learner.On(1).List.Left);
    }

    [Theory, InlineData(45), InlineData(90)]
    public void Skipping_a_day_never_makes_the_next_one_longer(int minutes) => Assert.All(Enumerable.Range(2, 8), day =>
    {
        var learner = Learner.InRound(minutes);
        Enumerable.Range(1, day - 2).ToList().ForEach(earlier => learner.Study(earlier));
        var afterSkipping = learner.On(day).List.Minutes;

        learner.Study(day - 1);

        Assert.InRange(afterSkipping, 0, learner.On(day).List.Minutes);
    });

    [Theory, InlineData(1, false), InlineData(10, true)]
    public void What_will_not_fit_is_exactly_the_misses_that_get_no_visit(int days, bool doAllFit)
    {
        var learner = Learner.InRound(minutes: 45, days);
        List<string> missed = [.. Topics[20..30], .. Topics[90..94]];
        missed.ForEach(topic => learner.AnswerInQuiz(1, topic, isRight: false));

        var outlook = learner.On(1).Outlook;

        var planned = outlook.Days.SelectMany(day => day[Activity.Topics]?.Subjects ?? []).ToList();
        var omitted = outlook.Omitted.Select(topic => topic.Slug).Intersect(missed).ToList();
        Assert.Equal(missed.Except(planned), omitted);
        Assert.Equal(doAllFit, omitted.Count == 0);
    }
}
