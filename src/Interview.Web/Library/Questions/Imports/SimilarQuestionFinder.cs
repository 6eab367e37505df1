using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Finds the question whose prompt shares the most words with another's.</summary>
/// <remarks>The result is only a suggestion: teams write different questions in nearly the same words.</remarks>
internal sealed class SimilarQuestionFinder
{
    private const double MinSimilarity = 0.75;

    // "What is a saga?" shares three of its four words with "What is a quorum?"
    private const int MinSharedWordCount = 4;

    private readonly Question[] _questions;
    private readonly int[] _wordCounts;
    private readonly bool[] _isTaken;

    // An index, because a file and a team can each have thousands of questions.
    private readonly ILookup<string, int> _questionsByWord;

    public SimilarQuestionFinder(IEnumerable<Question> questions)
    {
        _questions = [.. questions];
        _isTaken = new bool[_questions.Length];
        var words = Array.ConvertAll(_questions, ListWords);
        _wordCounts = Array.ConvertAll(words, set => set.Count);
        _questionsByWord = words
            .SelectMany((set, index) => set.Select(word => (Word: word, Index: index)))
            .ToLookup(entry => entry.Word, entry => entry.Index, StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Returns the most similar question, or null if none is close. Each is returned only once.</summary>
    public Question? TakeClosest(Question imported)
    {
        var words = ListWords(imported);
        var sharedCounts = new int[_questions.Length];
        foreach (var index in words.SelectMany(word => _questionsByWord[word]))
        {
            sharedCounts[index]++;
        }

        var candidates = Enumerable.Range(0, _questions.Length)
            .Where(index => !_isTaken[index] && GetSimilarity(index) >= MinSimilarity)
            .Where(index => sharedCounts[index] >= MinSharedWordCount || HaveSameAnswer(imported, _questions[index]))
            .Where(index => !HaveDifferentCorrectOptions(imported, _questions[index]))
            .ToList();
        if (candidates.Count == 0)
        {
            return null;
        }

        var closest = candidates.MaxBy(GetSimilarity);
        _isTaken[closest] = true;
        return _questions[closest];

        double GetSimilarity(int index) => (double)sharedCounts[index] / Math.Max(words.Count, _wordCounts[index]);
    }

    private static HashSet<string> ListWords(Question question) => question.Prompt.Plain
        .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        .Select(word => word.TrimEnd('.', ',', ':', '?', '!'))
        .ToHashSet(StringComparer.OrdinalIgnoreCase);

    private static bool HaveSameAnswer(Question a, Question b) =>
        a is not OpenQuestion { HasAnswer: false } && a.RightAnswer.Plain == b.RightAnswer.Plain;

    private static bool HaveDifferentCorrectOptions(Question a, Question b) =>
        a is ChoiceQuestion && b is ChoiceQuestion && a.RightAnswer.Plain != b.RightAnswer.Plain;
}
