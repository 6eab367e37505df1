using Interview.Practice.Coaching;
using Interview.Practice.Estimates;

namespace Interview.Practice.Tests.Coaching;

/// <summary>Visits to one topic, which has the questions a to e, and may have the situations X, Y, and Z.</summary>
public sealed class VisitTests
{
    private const string Runs = "situations with runs";
    private const string Choices = "situations without runs";
    private const string Questions = "only questions and Break it";

    [Theory]
    [InlineData(Runs, "+", "X", 4)]
    [InlineData(Runs, "-+", "X a", 5.5)]
    [InlineData(Runs, "---", "X a a'", 6)]
    [InlineData(Choices, "+", "X", 4)]
    [InlineData(Choices, "-+", "X Read a", 4.5)]
    [InlineData(Questions, "+", "a", 1.5)]
    [InlineData(Questions, "-+", "a Read Break b", 5)]
    [InlineData(Questions, "--+", "a Read Break b b'", 5.5)]
    public void A_visit_asks_first_and_teaches_only_after_a_miss(
        string kind, string results, string steps, double minutes)
    {
        var learner = Create(kind);

        Assert.Equal(steps, learner.Sit(1, results));
        Assert.Equal(minutes, learner.On(1).Visits.Minutes);
    }

    [Theory]
    [InlineData(Runs, "+ + +", "X, a, Y")]
    [InlineData(Runs, "-+ +", "X a, Y")]
    [InlineData(Runs, "+ -+ -+", "X, a Read Break b, Y c")]
    [InlineData(Runs, "-+ + -+", "X a, Y, b Read c")]
    [InlineData(Questions, "-+ -+ -+", "a Read Break b, c Read d, e Read a")]
    [InlineData(Runs, "--- + +", "X a a', Read b, Y")]
    [InlineData(Runs, "--+ +", "X a a', Y")]
    public void Later_visits_follow_from_the_earlier_ones(string kind, string days, string steps)
    {
        var learner = Create(kind);

        var sittings = days.Split(' ').Select((results, index) => learner.Sit(index + 1, results));

        Assert.Equal(steps, string.Join(", ", sittings));
    }

    [Theory, InlineData(1, "X"), InlineData(2, "Read Break a")]
    public void After_two_misses_in_a_row_an_untaught_topic_starts_with_its_lesson(int misses, string steps)
    {
        var learner = Create(Runs);
        Enumerable.Range(0, misses).ToList().ForEach(index => learner.Answer(1, $"elsewhere {index}", isRight: false));
        learner.Did(1, StudyActionKind.Excluded, "other");

        Assert.Equal(steps, learner.Sit(1));
    }

    [Theory]
    [InlineData("1a+", "b")]
    [InlineData("1a+ 2b+", "Z")]
    [InlineData("1a- 1b- 1c- 1d- 1e+", "Z")]
    public void A_harder_situation_waits_until_its_topic_is_solid_or_out_of_questions(string answers, string step)
    {
        var learner = Create(Runs);
        learner.Take(new DayAnswer(Learner.Monday, "X", IsRight: true) { IsDecision = true, Topic = "topic" });
        learner.Take(new DayAnswer(Learner.Monday, "Y", IsRight: true) { IsDecision = true, Topic = "topic" });
        foreach (var answer in answers.Split(' '))
        {
            learner.Answer(answer[0] - '0', $"{answer[1]}", answer[2] == '+');
        }

        Assert.Equal(step, learner.Sit(9));
    }

    [Fact]
    public void Teach_me_first_leaves_the_situation_for_the_next_visit()
    {
        var learner = Create(Runs);
        learner.Begin(1);

        learner.TeachFirst(1);

        Assert.Equal(("Read Break a", "X"), (learner.Sit(1), learner.Sit(2)));
    }

    [Fact]
    public void A_second_try_is_not_scored()
    {
        var learner = Create(Runs);

        learner.Sit(1, "--+");

        Assert.Equal(TopicStanding.Shaky, learner.On(1).Progress.GetStanding("topic"));
        Assert.Equal([false, false], learner.On(1).Progress.Answers["topic"].Results);
    }

    [Fact]
    public void A_question_stays_open_until_it_is_answered_or_its_topic_is_taken_off_the_plan()
    {
        var learner = Create(Questions);
        learner.Begin(1);
        var visit = learner.On(1).Visits.Open!;
        Assert.False(learner.On(1).Planner.Steps.CanFinish(visit));

        learner.Did(1, StudyActionKind.Excluded, "topic");
        learner.Sit(1);

        Assert.Null(learner.On(1).Visits.Open);
        Assert.Empty(learner.Answers);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void Claiming_to_know_a_topic_is_checked_and_excluding_it_is_not(bool isClaimed)
    {
        var learner = Create(Runs);

        learner.Did(1, isClaimed ? StudyActionKind.Skipped : StudyActionKind.Excluded, "topic");

        Assert.Empty(learner.On(1).List.Left);
        Assert.Equal(TopicStanding.New, learner.On(3).Progress.GetStanding("topic"));
        Assert.Equal(isClaimed ? "X" : "", learner.Sit(3));
    }

    private static Learner Create(string kind)
    {
        var questions = "abcde".Select(id => new SyllabusQuestion($"{id}", 3, 0));
        var situations = "XYZ".Select(id => new SyllabusSituation($"{id}", HasRun: kind == Runs));
        var topic = new SyllabusTopic("topic", TopicPriority.InRound, [.. questions])
        {
            HasChallenge = kind != Choices,
            Situations = kind == Questions ? [] : [.. situations],
        };
        return new(Learner.For(10)) { Syllabus = new([topic], [], id => id.Length == 1 ? "topic" : "other") };
    }
}
