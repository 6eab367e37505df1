using System.Collections.Concurrent;
using Interview.Questions;
using Interview.Questions.Reading;
using Interview.Web.Library.Search;

namespace Interview.Web.Study.Guides;

/// <summary>Finds the section of a guide that explains a question.</summary>
/// <remarks>
/// It compares the question with each paragraph, and weighs words by how few of the bank's sections have them.
/// That's a guess, so a section is named only if its best paragraph is far ahead of those in other sections.
/// </remarks>
internal sealed class PassageFinder(QuestionBank bank)
{
    private const double MinSimilarity = 0.2;

    /// <summary>How many times as similar as the runner-up a section has to be.</summary>
    private const double MinLead = 1.5;

    /// <summary>Shorter lines, such as a picture's labels, match by chance.</summary>
    private const int MinParagraphWords = 10;

    private readonly ConcurrentDictionary<string, GuidePassage?> _byQuestion = new(StringComparer.Ordinal);

    /// <summary>Each word's inverse document frequency.</summary>
    private Dictionary<string, double> Rarity => field ??= ComputeRarity();

    /// <summary>Returns null if no section clearly explains the question, so that the whole guide is read.</summary>
    public GuidePassage? Find(Question question) => _byQuestion.GetOrAdd(question.Id, _ => Search(question));

    /// <summary>The closing lists of what to say teach nothing by themselves.</summary>
    private static IEnumerable<GuidePassage> ListSections(Guide guide) =>
        guide.Passages.TakeWhile(passage => passage.Heading != GuideHeadings.Say);

    private static IEnumerable<string> ListWords(string text) =>
        SearchAnalyzer.Tokenize(text).Select(token => token.Stem);

    private static IEnumerable<string> ListWords(GuidePassage passage) =>
        ListWords(string.Join('\n', passage.Parts.Select(part => part.Plain)));

    private static double ComputeCosine(Dictionary<string, double> first, Dictionary<string, double> second)
    {
        var product = first.Sum(word => word.Value * second.GetValueOrDefault(word.Key));
        return product == 0 ? 0 : product / (GetLength(first) * GetLength(second));

        static double GetLength(Dictionary<string, double> vector) => Math.Sqrt(vector.Values.Sum(x => x * x));
    }

    private GuidePassage? Search(Question question)
    {
        var guide = bank.Guides.FirstOrDefault(other => other.Topic == question.Topic);
        if (guide is null)
        {
            return null;
        }

        if (guide.CoveredBy is { } coveredBy)
        {
            return coveredBy.Section;
        }

        // A short guide takes a minute or two, so it's read whole.
        if (!guide.HasShortAnswer)
        {
            return null;
        }

        var questionVector = ComputeTfIdf(ListWords($"{question.Prompt.Plain}\n{question.Explanation.Plain}"));

        // The short answer and the reason to care mention everything, but explain nothing.
        var ranked = ListSections(guide).Skip(1)
            .Where(section => section.Heading != GuideHeadings.WhyItMatters)
            .Select(section => (Section: section, Similarity: GetSimilarity(questionVector, section)))
            .OrderByDescending(entry => entry.Similarity)
            .ToList();
        if (ranked is not [var best, var runnerUp, ..])
        {
            return null;
        }

        return best.Similarity >= Math.Max(MinSimilarity, MinLead * runnerUp.Similarity) ? best.Section : null;
    }

    /// <summary>Returns the similarity of the section's best-matching paragraph.</summary>
    private double GetSimilarity(Dictionary<string, double> questionVector, GuidePassage section) => section.Parts
        .SelectMany(part => part.Plain.Split('\n'))
        .Select(paragraph => ListWords(paragraph).ToList())
        .Where(words => words.Count >= MinParagraphWords)
        .Select(words => ComputeCosine(questionVector, ComputeTfIdf(words)))
        .DefaultIfEmpty()
        .Max();

    private Dictionary<string, double> ComputeTfIdf(IEnumerable<string> words) => words
        .CountBy(word => word, StringComparer.Ordinal)
        .ToDictionary(
            word => word.Key,
            word => (1 + Math.Log(word.Value)) * Rarity.GetValueOrDefault(word.Key),
            StringComparer.Ordinal);

    private Dictionary<string, double> ComputeRarity()
    {
        var sections = bank.Guides.Where(guide => guide.CoveredBy is null).SelectMany(ListSections).ToList();
        return sections.SelectMany(section => ListWords(section).Distinct(StringComparer.Ordinal))
            .CountBy(word => word, StringComparer.Ordinal)
            .ToDictionary(
                word => word.Key, word => Math.Log((double)sections.Count / word.Value), StringComparer.Ordinal);
    }
}
