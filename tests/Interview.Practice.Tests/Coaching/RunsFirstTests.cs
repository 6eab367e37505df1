using System.Collections.Immutable;
using Interview.Practice.Choosing;
using Interview.Practice.Coaching;
using Interview.Practice.Learning;

namespace Interview.Practice.Tests.Coaching;

/// <summary>The learner aims at level 3.</summary>
public sealed class RunsFirstTests
{
    private static readonly ImmutableArray<SyllabusQuestion> Questions =
    [
        new("text", Level: 2, Quizzes: 1),
        new("hard-run", Level: 4, Quizzes: 0) { Display = AnswerDisplay.Run },
        new("picture", Level: 2, Quizzes: 0) { Display = AnswerDisplay.Picture },
        new("run", Level: 3, Quizzes: 0) { Display = AnswerDisplay.Run },
    ];

    private readonly StudyProgress _progress =
        new(
            new([new("topic", TopicPriority.InRound, Questions) { StepQuestions = [] }], [], _ => "topic"),
            Learner.For(10));

    [Fact]
    public void The_plan_asks_runs_and_then_pictures_unless_they_are_too_hard()
    {
        var asked = new List<string>();
        while (asked.Count < Questions.Length)
        {
            asked.Add(new VisitSteps(Learner.Monday, _progress).FindQuestion("topic")!);
            _progress.Apply(new DayAnswer(Learner.Monday, asked[^1], IsRight: false));
        }

        Assert.Equal(["run", "picture", "text", "hard-run"], asked);
    }

    [Fact]
    public void Practice_asks_runs_and_then_pictures_unless_they_are_too_hard()
    {
        var pool = Questions.Select(item => new PracticeCandidate(item.Id, "topic", item.Level, item.Display));
        var asked = new List<string>();
        var chooser = new PracticeChooser(_progress, ImmutableDictionary<string, SkillRecord>.Empty, asked, default);
        while (chooser.Choose(pool, Wish.Best) is { } choice)
        {
            asked.Add(choice.Question);
        }

        Assert.Equal(["run", "picture", "text", "hard-run"], asked);
    }
}
