using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Web.Study.Guides;

/// <summary>Chooses the questions that stay out of a guide's "Test yourself", for later reviews.</summary>
internal sealed class HeldBackQuestions(QuestionBank bank)
{
    private const int Count = 3;

    /// <summary>A topic with fewer questions needs them all in its guide.</summary>
    private const int MinQuestions = 10;

    private readonly HashSet<string> _inQuizzes = bank.Quizzes.SelectMany(quiz => quiz.Questions)
        .Select(question => question.Id)
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>Picks an easier, a middling, and a harder one of a topic's questions.</summary>
    public ImmutableArray<Question> Pick(IReadOnlyCollection<Question> questions)
    {
        var candidates = questions.Where(IsSuitable).OrderBy(question => question.Level).ToList();
        if (questions.Count < MinQuestions || candidates.Count < Count)
        {
            return [];
        }

        // A learner has probably seen what a quiz asks.
        var unseen = candidates.FindAll(question => !_inQuizzes.Contains(question.Id));
        if (unseen.Count >= Count)
        {
            candidates = unseen;
        }

        return [.. Enumerable.Range(0, Count).Select(index => candidates[index * candidates.Count / Count])];
    }

    /// <summary>A question family draws new numbers each time, so holding it back would gain nothing.</summary>
    private bool IsSuitable(Question question) =>
        question is ChoiceQuestion or NumericQuestion or TrueFalseQuestion
        && question is { Family: null, IsBackground: false }
        && bank.FindSituations(question.Topic)?.Scripts.Any(script => script.Id == question.Id) != true;
}
