using Interview.Data.Sessions;
using Interview.Mocks.Sessions;
using Interview.Playback.Formatting;
using Interview.Practice.Scoring;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Scores;

namespace Interview.Web.Study.Results;

/// <summary>Compares a complete sitting with the one before it, and with the levels' goals.</summary>
/// <param name="Previous">The previous complete sitting of the same quiz, if any.</param>
/// <param name="Level">The level that the learner chose, if any.</param>
internal sealed record ScoreComparison(ScoreRow Row, Session Session, SessionResult? Previous, InterviewLevel? Level)
{
    /// <summary>The goals to show. A score that doesn't show the learner's level has none.</summary>
    public List<LevelGoal> Goals => NeedsNewQuestions ? [] : ListGoals();

    /// <summary>Whether seen questions keep the score from saying anything about a goal.</summary>
    public bool NeedsNewQuestions
    {
        get
        {
            var lowest = ListGoals()[0];
            return !lowest.IsReached && (Row.IsRetake || IsMetWithSeenQuestions(lowest));
        }
    }

    /// <summary>Such as <c>Up from 14</c>, or null if luck or memory could explain the gain.</summary>
    public string? Rise
    {
        get
        {
            var onNew = Row.Score with { Correct = Row.CorrectOnNew };
            if (Previous is null || !onNew.IsClearlyAbove(new Score(Previous.Score, Previous.Total)))
            {
                return null;
            }

            return $"Up from {Previous.Score}";
        }
    }

    public string ReviewUrl => SessionLinks.GetReviewUrl(Session.Quiz, Session.Id);

    private string SeenQuestions => Row.Seen < Row.Score.Total ? $"{Row.Seen} of these" : "these";

    /// <summary>Says which goal the score reached.</summary>
    public string Describe()
    {
        if (NeedsNewQuestions)
        {
            return Row.Kind == ScoreKind.Exam
                ? $"You've seen {SeenQuestions} before, so this score doesn't show your level."
                : $"You've seen {SeenQuestions} before. An exam shows your level.";
        }

        var goals = ListGoals();
        var reached = goals.FindLast(goal => goal.IsReached);
        var next = goals.Find(goal => !goal.IsReached);
        if (reached is null)
        {
            return DescribeShortfall(next!);
        }

        var hints = Session.Questions.Sum(item => item.Hints);
        var target = next is null ? $"{GetName(reached)} of {reached.Score}" : GetName(reached);
        var sentence = hints == 0
            ? $"You've reached the {target}."
            : $"You've reached the {target}, with {Numbers.Pluralize(hints, "hint")}.";
        return next is null ? sentence : $"{sentence} {DescribeNext(next)}";
    }

    private static string GetName(LevelGoal goal) => $"{LevelLabels.GetInlineLabel(goal.Level)} goal";

    private List<LevelGoal> ListGoals() =>
        LevelGoal.List(Session.Questions.Select(item => item.Question), Level, Row.CorrectOnNew);

    private bool IsMetWithSeenQuestions(LevelGoal goal) => Row.Seen > 0 && Row.Score.Correct >= goal.Score;

    /// <summary>No one falls short of a level that they didn't choose.</summary>
    private string DescribeShortfall(LevelGoal goal) => Level is null
        ? $"The {GetName(goal)} is {goal.Score}."
        : $"You're {goal.Score - Row.Score.Correct} short of the {GetName(goal)}.";

    private string DescribeNext(LevelGoal goal)
    {
        var label = LevelLabels.GetLabel(goal.Level);
        return IsMetWithSeenQuestions(goal)
            ? $"{label} is {goal.Score} on new questions, and you've seen {SeenQuestions} before."
            : $"{label} is {goal.Score}.";
    }
}
