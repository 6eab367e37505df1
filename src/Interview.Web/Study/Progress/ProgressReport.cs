using System.Collections.Immutable;
using Interview.Data.Learning;
using Interview.Practice;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Questions.Kinds.Drills;

namespace Interview.Web.Study.Progress;

/// <summary>A learner's accuracy by confidence level, their hands-on work, and how regularly they practice.</summary>
public sealed class ProgressReport
{
    /// <summary>With fewer questions, a percentage would be noise.</summary>
    public const int MinQuestions = 10;

    private readonly Learner _learner;

    /// <summary>Computes the report from a learner's answers.</summary>
    public ProgressReport(QuestionBank bank, Learner learner, DateTimeOffset now)
    {
        _learner = learner;
        CorrectDrills = (int)CountCorrect(bank.Questions.OfType<DrillQuestion>()).Sum;
        DoneExercises = bank.Exercises
            .Count(exercise => learner.Answers.Questions.GetValueOrDefault(exercise.Id)?.HasFullScore == true);
        Streak = Streak.Of(learner.Answers.ByDay.Keys.ToHashSet(), learner.Answers.GetDay(now));
    }

    /// <summary>How regularly the learner practices.</summary>
    public Streak Streak { get; }

    /// <summary>How often the first try was right at each level of confidence, the highest first.</summary>
    public ImmutableArray<(Certainty Level, Tally Right)> Confidence =>
    [
        .. _learner.Answers.ByConfidence.OrderByDescending(level => level.Key)
            .Select(level => (level.Key, level.Value)),
    ];

    /// <summary>The number of drills whose latest answer is correct.</summary>
    public int CorrectDrills { get; }

    /// <summary>The number of coding exercises that have passed at least once.</summary>
    public int DoneExercises { get; }

    private Tally CountCorrect(IEnumerable<Question> questions) => Tally.Of(questions
        .Select(question => _learner.Answers.Skills.GetValueOrDefault(question.Id))
        .OfType<SkillRecord>()
        .Select(skill => skill.WasRemembered ? 1.0 : 0));
}
