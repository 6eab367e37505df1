using Interview.Practice.Coaching;

namespace Interview.Practice.Tests.Coaching;

public sealed class CodingDayTests
{
    private static readonly Syllabus WithCode = SavedSyllabus.Syllabus with
    {
        Exercises = [new("hard", "a", 3, 20), new("easy", "a", 2, 15), new("expert", "a", 5, 15)],
    };

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, "easy")]
    [InlineData(4, "easy")]
    public void From_senior_on_the_list_has_the_easiest_exercise(int level, string? exercise) =>
        Assert.Equal(exercise, List(Learner.For(10, level), day: 1)[Activity.Code]?.Subjects[0]);

    [Fact]
    public void It_is_checked_off_once_the_code_holds_and_the_next_comes_after_a_day_without()
    {
        var (goal, solved) =
            (Learner.For(days: null, minutes: 90), new StudyAction(Learner.Monday, StudyActionKind.Coded, "easy"));

        Assert.False(List(goal, day: 1)[Activity.Code]!.IsDone);
        Assert.True(List(goal, day: 1, solved)[Activity.Code]!.IsDone);
        Assert.Null(List(goal, day: 2, solved)[Activity.Code]);
        Assert.Equal("hard", List(goal, day: 3, solved)[Activity.Code]!.Subjects[0]);
    }

    [Theory]
    [InlineData(45)]
    [InlineData(90)]
    public void It_fits_the_minutes_and_comes_neither_beside_a_large_item_nor_on_the_last_day(int minutes)
    {
        var goal = Learner.For(40, minutes: minutes);

        var first = new CoachedDay(WithCode, goal, new StudyHistory([], [], []), Learner.Monday);

        var coding = first.Outlook.Days.Where(day => day[Activity.Code] is not null).ToList();
        Assert.Equal(["easy", "hard"], coding.Select(day => day[Activity.Code]!.Subjects[0]));
        Assert.All(coding, day => Assert.InRange(day.Minutes, 0, minutes));
        Assert.All(
            coding,
            day => Assert.Null(day[Activity.TimedDesign] ?? day[Activity.GuidedDesign] ?? day[Activity.Exam]));
        Assert.Null(List(goal, day: 40)[Activity.Code]);
    }

    private static DayList List(Goal goal, int day, params StudyAction[] deeds) =>
        new CoachedDay(WithCode, goal, new StudyHistory([], deeds, []), Learner.Monday.AddDays(day - 1)).List;
}
