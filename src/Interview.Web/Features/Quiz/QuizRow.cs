using Interview.Questions;

namespace Interview.Web.Features.Quiz;

/// <summary>A quiz as a row of the list.</summary>
/// <param name="Slug">Its name in the address.</param>
/// <param name="Title">What people call it.</param>
/// <param name="About">What it asks.</param>
/// <param name="Questions">How many questions it has.</param>
/// <param name="TimeLimit">How long it may take as an exam.</param>
internal sealed record QuizRow(string Slug, string Title, string About, int Questions, TimeSpan TimeLimit)
{
    /// <summary>Its lowest and highest level, such as <c>2 to 4</c>.</summary>
    public string Levels { get; private init; } = "Yours";

    /// <summary>How many of its questions the learner has solved.</summary>
    public int Solved { get; private init; }

    /// <summary>
    /// The exam with fresh questions, the quiz for newcomers, those of modules in the order of teaching, and the rest.
    /// </summary>
    public static IReadOnlyList<QuizRow> All(QuestionBank bank, Func<Question, bool> isSolved)
    {
        var modules = bank.Topics.Select(topic => topic.Module.Slug).Distinct(StringComparer.Ordinal).ToList();
        return
        [
            new(
                FreshExam.Slug,
                "Exam with fresh questions",
                "New questions each time, from every topic, at your level.",
                FreshExam.Length,
                FreshExam.TimeLimit),
            .. bank.Quizzes
                .OrderByDescending(quiz => quiz.Slug == MainQuiz.Slug)
                .ThenBy(quiz => modules.IndexOf(quiz.Slug) is >= 0 and var place ? place : int.MaxValue)
                .Select(quiz => Of(quiz, isSolved)),
        ];
    }

    private static QuizRow Of(Interview.Questions.Quiz quiz, Func<Question, bool> isSolved)
    {
        var levels = quiz.Questions.Select(question => question.Level).Order().ToList();
        return new(quiz.Slug, quiz.Title, quiz.Introduction.Plain, quiz.Questions.Length, quiz.TimeLimit)
        {
            Levels = levels[0] == levels[^1] ? $"{levels[0]}" : $"{levels[0]} to {levels[^1]}",
            Solved = quiz.Questions.Count(isSolved),
        };
    }
}
