using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Interview.Questions.Scripts.Matching;

/// <summary>Scores a question by the phrases that the files list for each intent.</summary>
internal sealed class PhraseScorer
{
    private const int Reach = 5;
    private const double NumberWeight = 0.3;
    private const double MinWordStrength = 1.5;

    /// <summary>The strength at which a phrase counts as fully specific.</summary>
    private const double FullStrength = 7;

    /// <summary>What a score is multiplied by if the question has a word that speaks against the intent.</summary>
    private const double AgainstFactor = 0.3;

    private static readonly ConcurrentDictionary<string, Phrase> SharedPhrases = new(StringComparer.Ordinal);

    private readonly ImmutableArray<(Phrase[] For, string[] Against)> _intents;

    /// <summary>How many intents use a stem.</summary>
    private readonly Dictionary<string, int> _used;

    public PhraseScorer(ImmutableArray<Intent> intents, Vocabulary vocabulary)
    {
        _intents = [.. intents.Select(intent => (
            intent.Words.SelectMany(phrase => Phrase.Read(phrase, Read)).Select(Share).ToArray(),
            intent.Against.SelectMany(Read).ToArray()))];
        _used = intents.Zip(_intents)
            .SelectMany(item => item.First.Asked.SelectMany(Read).Union(
                item.Second.For.SelectMany(phrase => phrase.Words), StringComparer.Ordinal))
            .CountBy(stem => stem, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        _used.TrimExcess();

        // Most phrases are in every mock.
        string[] Read(string text) => Array.ConvertAll(vocabulary.Read(text), string.Intern);

        static Phrase Share(Phrase phrase) => SharedPhrases.GetOrAdd(string.Join(' ', phrase.Parts), phrase);
    }

    /// <summary>Scores each intent from 0 to 2 by its phrases' coverage of the question and specificity.</summary>
    public double[] Score(string[] question)
    {
        var size = Size(question);
        return [.. _intents.Select(intent => ScoreIntent(intent.For, intent.Against, question, size))];
    }

    private double ScoreIntent(Phrase[] phrases, string[] against, string[] question, double questionSize)
    {
        var hits = Array.FindAll(phrases, phrase => phrase.FindIn(question, Reach).Any());
        var coverage = questionSize > 0
            ? Size(hits.SelectMany(hit => hit.Words)) / questionSize
            : Math.Sign(hits.Length);
        var strongest = hits.Select(GetStrength).Append(0).Max();
        var specificity = Math.Min(1, strongest / FullStrength);
        var score = coverage + specificity;
        return against.Any(question.Contains) ? score * AgainstFactor : score;
    }

    private double GetStrength(Phrase phrase) => phrase.Words.Sum(stem => Math.Max(MinWordStrength, Weight(stem)));

    private double Size(IEnumerable<string> stems) =>
        Math.Sqrt(stems.Except(Stems.StopWords, StringComparer.Ordinal).Sum(stem => Weight(stem) * Weight(stem)));

    /// <summary>Returns a stem's IDF weight: 0 if every intent uses it, and about 4 if only one does.</summary>
    private double Weight(string stem)
    {
        if (char.IsAsciiDigit(stem[0]))
        {
            return NumberWeight;
        }

        return Math.Log((_intents.Length + 1.0) / Math.Max(1, _used.GetValueOrDefault(stem)));
    }
}
