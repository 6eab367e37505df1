using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Interview.Questions.Scripts.Matching;

/// <summary>Scores a question by the phrases that the files list for each intent.</summary>
internal sealed class PhraseScorer
{
    /// <summary>The maximum number of content words that a gap in a phrase matches.</summary>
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
    private readonly Dictionary<string, int> _intentCountByStem;

    public PhraseScorer(ImmutableArray<Intent> intents, Vocabulary vocabulary)
    {
        _intents = [.. intents.Select(intent => (
            intent.Words.SelectMany(phrase => Phrase.Read(phrase, Read)).Select(Share).ToArray(),
            intent.Against.SelectMany(Read).ToArray()))];
        _intentCountByStem = intents
            .SelectMany((intent, index) => ListStems(intent, _intents[index].For))
            .CountBy(stem => stem, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        _intentCountByStem.TrimExcess();

        IEnumerable<string> ListStems(Intent intent, Phrase[] phrases) =>
            intent.Asked.SelectMany(Read).Union(phrases.SelectMany(phrase => phrase.Words), StringComparer.Ordinal);

        // Most phrases are in every mock, so the mocks share one copy of each stem and phrase.
        string[] Read(string text) => Array.ConvertAll(vocabulary.Read(text), string.Intern);

        static Phrase Share(Phrase phrase) => SharedPhrases.GetOrAdd(string.Join(' ', phrase.Parts), phrase);
    }

    /// <summary>Scores each intent from 0 to 2 by its phrases' coverage of the question and specificity.</summary>
    public double[] Score(string[] question)
    {
        var magnitude = GetMagnitude(question);
        return [.. _intents.Select(intent => ScoreIntent(intent.For, intent.Against, question, magnitude))];
    }

    private double ScoreIntent(Phrase[] phrases, string[] against, string[] question, double questionMagnitude)
    {
        var hits = Array.FindAll(phrases, phrase => phrase.FindIn(question, Reach).Any());

        // If the question has no weight, such as one with only stop words, any hit covers all of it.
        var coverage = questionMagnitude > 0
            ? GetMagnitude(hits.SelectMany(hit => hit.Words)) / questionMagnitude
            : Math.Sign(hits.Length);
        var strongest = hits.Select(GetStrength).Append(0).Max();
        var specificity = Math.Min(1, strongest / FullStrength);
        var score = coverage + specificity;
        return against.Any(question.Contains) ? score * AgainstFactor : score;
    }

    private double GetStrength(Phrase phrase) => phrase.Words.Sum(stem => Math.Max(MinWordStrength, Weight(stem)));

    private double GetMagnitude(IEnumerable<string> stems) =>
        Math.Sqrt(stems.Except(Stems.StopWords, StringComparer.Ordinal).Sum(stem => Weight(stem) * Weight(stem)));

    /// <summary>Returns a stem's IDF weight: 0 if every intent uses it, and about 4 if only one does.</summary>
    private double Weight(string stem)
    {
        if (char.IsAsciiDigit(stem[0]))
        {
            return NumberWeight;
        }

        return Math.Log((_intents.Length + 1.0) / Math.Max(1, _intentCountByStem.GetValueOrDefault(stem)));
    }
}
