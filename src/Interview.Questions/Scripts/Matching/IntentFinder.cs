using System.Collections.Immutable;

namespace Interview.Questions.Scripts.Matching;

/// <summary>Classifies one question's intent from trained examples and key phrases.</summary>
public sealed class IntentFinder
{
    // These weights were fitted by logistic regression on 1,000 questions that were held out at the time.
    private const double ExampleWeight = 17;
    private const double PhraseWeight = 1.1;
    private const double FactBias = 2.3;
    private const double NoMatchBias = 3.9;
    private const double NoMatchWeight = 20;

    /// <summary>The maximum number of examples. Training is cubic, and takes about a second at this size.</summary>
    private const int MaxExamples = 2500;

    private readonly ImmutableArray<Intent> _intents;
    private readonly Vocabulary _vocabulary;
    private readonly WordVectors _vectors;
    private readonly Classifier _classifier;
    private readonly PhraseScorer _phraseScorer;

    /// <summary>Trains on a mock interview's example questions.</summary>
    /// <param name="intents">What can be asked.</param>
    /// <param name="same">The synonym groups.</param>
    /// <param name="labeled">Further examples.</param>
    /// <param name="vectors">The word embeddings.</param>
    public IntentFinder(
        ImmutableArray<Intent> intents,
        ImmutableArray<ImmutableArray<string>> same,
        IEnumerable<LabeledQuestion> labeled,
        WordVectors vectors)
    {
        _intents = intents;
        _vectors = vectors;
        List<string> labels = [.. intents.Select(intent => intent.Id), LabeledQuestion.None];
        var intentExamples = intents
            .SelectMany(intent => intent.Asked.Add(intent.Means).Add(intent.Says).Select(text => (text, intent.Id)));
        var labeledExamples = labeled
            .Select(question => (text: question.Question, Id: string.Join('+', question.Ways[0])));

        // An example teaches one intent, so a question that asks for two ("a+b") matches no label and is left out.
        var examples = intentExamples.Concat(labeledExamples)
            .Where(example => labels.Contains(example.Id))
            .Take(MaxExamples)
            .ToList();
        var texts = examples.Select(example => example.text).Concat(intents.SelectMany(intent => intent.Words));
        _vocabulary = new Vocabulary(texts.Concat(same.SelectMany(group => group)), same, vectors);
        _phraseScorer = new PhraseScorer(intents, _vocabulary);
        _classifier = new Classifier(
            examples.ConvertAll(
                example => (ExtractFeatures(example.text.ToLowerInvariant()), labels.IndexOf(example.Id))),
            labels.Count);
    }

    /// <summary>Returns a text's distinct stems, excluding stop words.</summary>
    internal string[] GetContentStems(string text) =>
        [.. _vocabulary.Read(text).Except(Stems.StopWords, StringComparer.Ordinal)];

    /// <summary>Returns each intent's probability, highest first. A null intent means no match.</summary>
    internal ImmutableArray<(Intent? Intent, double Chance)> GetProbabilities(string question)
    {
        var features = ExtractFeatures(_vocabulary.CorrectTypos(question));
        var exampleScores = _classifier.Score(features);
        var phraseScores = _phraseScorer.Score(features.Stems);
        var noMatchScore = exampleScores[^1];
        var odds = _intents
            .Select((intent, i) => (Intent: (Intent?)intent, Odds: GetOdds(intent, exampleScores[i], phraseScores[i])))
            .Append((Intent: null, Odds: Math.Exp(NoMatchBias + (NoMatchWeight * noMatchScore))))
            .ToList();
        var sum = odds.Sum(entry => entry.Odds);
        return [.. odds.OrderByDescending(entry => entry.Odds).Select(entry => (entry.Intent, entry.Odds / sum))];
    }

    private static double GetOdds(Intent intent, float exampleScore, double phraseScore)
    {
        var factBonus = intent.IsFact ? FactBias : 0;
        return Math.Exp((ExampleWeight * exampleScore) + (PhraseWeight * phraseScore) + factBonus);
    }

    private Features ExtractFeatures(string text) => new(_vocabulary.Read(text), _vectors.Embed(text));
}
