using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Hiring.Leaks;

/// <summary>An inverted index of model answers and solutions.</summary>
internal sealed class ModelAnswerIndex(ImmutableArray<Question> questions)
{
    // Short answers can match by chance, which is much more likely for code than for prose.
    private const int MinProseShingles = 15;
    private const int MinCodeShingles = 30;
    private const double MinProseOverlap = 0.4;
    private const double MinCodeOverlap = 0.8;

    private readonly ILookup<int, ModelAnswer> _byShingle = questions.SelectMany(ListModelAnswers)
        .SelectMany(model => model.Hashes, (model, hash) => (Model: model, Hash: hash))
        .ToLookup(entry => entry.Hash, entry => entry.Model);

    public ImmutableArray<Question> Questions { get; } = questions;

    /// <summary>Finds the closest match in the index or in the question itself, or returns null.</summary>
    public ModelAnswerMatch? Find(Question asked, string response)
    {
        var shingles = GetAddedShingles(asked, response);
        var sharedCounts = shingles.SelectMany(hash => _byShingle[hash]).CountBy(model => model);
        var indexMatches = sharedCounts.Select(entry => Compare(entry.Key, entry.Value, shingles.Count));
        var questionMatches = ListModelAnswers(asked)
            .Select(model => Compare(model, model.Hashes.Count(shingles.Contains), shingles.Count));
        return questionMatches
            .Concat(indexMatches)
            .OfType<ModelAnswerMatch>()
            .MaxBy(match => match.Overlap);
    }

    private static ModelAnswerMatch? Compare(ModelAnswer model, int shared, int answerSize)
    {
        var isCode = model.Question is CodeQuestion;
        var minShingles = isCode ? MinCodeShingles : MinProseShingles;
        if (shared < minShingles)
        {
            return null;
        }

        // One paragraph of a model answer is a match, but one idiom of a solution isn't.
        var comparedSize = isCode ? model.Hashes.Count : Math.Min(model.Hashes.Count, answerSize);
        var overlap = (double)shared / comparedSize;
        var minOverlap = isCode ? MinCodeOverlap : MinProseOverlap;
        return overlap >= minOverlap ? new ModelAnswerMatch(model.Question, overlap) : null;
    }

    private static IEnumerable<ModelAnswer> ListModelAnswers(Question question)
    {
        var texts = question switch
        {
            OpenQuestion open => [open.ModelAnswer.Plain],
            CodeQuestion exercise => exercise.Solutions.Select(solution => solution.Code),
            _ => [],
        };
        return texts.Select(text => new ModelAnswer(question, GetAddedShingles(question, text)));
    }

    /// <summary>Leaves out what every candidate is given: the starter code or the prompt.</summary>
    private static HashSet<int> GetAddedShingles(Question question, string text)
    {
        if (question is CodeQuestion exercise)
        {
            return [.. Shingles.FromPython(text).Except(Shingles.FromPython(exercise.Start))];
        }

        return [.. Shingles.FromProse(text).Except(Shingles.FromProse(question.Prompt.Plain))];
    }

    private sealed record ModelAnswer(Question Question, HashSet<int> Hashes);
}
