using System.Runtime.CompilerServices;

namespace Interview.Questions.Scripts.Matching;

/// <summary>
/// Classifies questions by kernel ridge regression. Similarity combines embeddings with TF-IDF over words and bigrams.
/// </summary>
/// <remarks>Every example is retained, so values use 16 or 8 bits. All mocks together stay below 30 MB.</remarks>
internal sealed class Classifier
{
    /// <summary>The embeddings' share of a similarity. TF-IDF provides the rest.</summary>
    private const float MeaningShare = 0.6f;

    private const float Steepness = 1.5f;
    private const float Ridge = 0.3f;

    /// <summary>The weight of a stop word or bigram, relative to 1 for a content word.</summary>
    private const float MinorTermWeight = 0.5f;

    /// <summary>Scales similarity to below 1 for identical questions, and 0 for unrelated ones.</summary>
    private static readonly float SimilarityScale = MathF.Exp(Steepness);

    private readonly int _exampleCount;
    private readonly sbyte[] _meanings;

    /// <summary>The start offset in <see cref="_uses"/> of each term in <see cref="_terms"/>.</summary>
    private readonly int[] _starts;
    private readonly uint[] _terms;
    private readonly (ushort Example, Half Weight)[] _uses;

    /// <summary>For each label, what each example adds to it.</summary>
    private readonly Half[][] _coefficients;

    /// <summary>Trains a classifier on labeled examples.</summary>
    /// <param name="examples">The questions, each with its label.</param>
    /// <param name="labels">How many labels there are.</param>
    public Classifier(IReadOnlyList<(Features Question, int Label)> examples, int labels)
    {
        _exampleCount = examples.Count;
        _meanings = [.. examples.SelectMany(example => example.Question.Meaning)
            .Select(value => (sbyte)MathF.Round(value * sbyte.MaxValue))];
        var exampleCounts = examples.SelectMany(example => Terms(example.Question).Keys)
            .CountBy(term => term)
            .ToDictionary();
        _terms = [.. exampleCounts.Keys.Order()];
        _starts = new int[_terms.Length + 1];
        for (var i = 0; i < _terms.Length; i++)
        {
            _starts[i + 1] = _starts[i] + exampleCounts[_terms[i]];
        }

        _uses =
        [
            .. from example in examples.Index()
               from term in WeighTerms(example.Item.Question)
               orderby term.Index
               select ((ushort)example.Index, (Half)term.Weight),
        ];
        _coefficients = Train(examples, labels);
    }

    /// <summary>Returns a score per label: about 1 for a match, and about 0 otherwise.</summary>
    public float[] Score(Features question)
    {
        var similarities = GetSimilarities(question, _exampleCount);
        return Array.ConvertAll(_coefficients, coefficients => Algebra.Dot(ToFloats(coefficients), similarities));
    }

    private static float[] ToFloats(Half[] values) => Array.ConvertAll(values, value => (float)value);

    private Half[][] Train(IReadOnlyList<(Features Question, int Label)> examples, int labels)
    {
        float[][] kernel = [.. examples.Select((example, index) => GetSimilarities(example.Question, index + 1))];
        foreach (var row in kernel)
        {
            // A row ends on the diagonal: the example's similarity to itself, plus the regularization term.
            row[^1] = 1 - (1 / SimilarityScale) + Ridge;
        }

        Algebra.Factor(kernel);
        return [.. Enumerable.Range(0, labels).Select(Coefficients)];

        Half[] Coefficients(int label)
        {
            float[] targets = [.. examples.Select(example => example.Label == label ? 1f : 0f)];
            Algebra.Solve(kernel, targets);
            return Array.ConvertAll(targets, value => (Half)value);
        }
    }

    /// <summary>Returns a question's similarity, at most 1, to the first <paramref name="count"/> examples.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private float[] GetSimilarities(Features question, int count)
    {
        var similarities = new float[count];
        foreach (var (index, weight) in WeighTerms(question))
        {
            for (var use = _starts[index]; use < _starts[index + 1] && _uses[use].Example < count; use++)
            {
                similarities[_uses[use].Example] += weight * (float)_uses[use].Weight;
            }
        }

        var share = question.Meaning.AsSpan().ContainsAnyExcept(0) ? MeaningShare : 0;
        for (var i = 0; i < count; i++)
        {
            var meaning = Algebra.Dot(question.Meaning, _meanings.AsSpan(i * WordVectors.Size)) / sbyte.MaxValue;
            var blended = (share * meaning) + ((1 - share) * similarities[i]);
            similarities[i] = (MathF.Exp(Steepness * blended) - 1) / SimilarityScale;
        }

        return similarities;
    }

    /// <summary>Returns the known terms' TF-IDF weights, normalized together with the unknown terms.</summary>
    private List<(int Index, float Weight)> WeighTerms(Features question)
    {
        var all = Terms(question).Select(term =>
        {
            var index = Array.BinarySearch(_terms, term.Key);
            var exampleCount = index < 0 ? 0 : _starts[index + 1] - _starts[index];
            return (Index: index, Weight: term.Value * MathF.Log(1 + (_exampleCount / (1f + exampleCount))));
        }).ToList();
        var length = MathF.Sqrt(all.Sum(term => term.Weight * term.Weight));
        return [.. all.Where(term => term.Index >= 0).Select(term => (term.Index, term.Weight / length))];
    }

    private static Dictionary<uint, float> Terms(Features question)
    {
        var stems = question.Stems;
        var words = stems.Select(
            stem => (Term: Hash(stem), Weight: Stems.StopWords.Contains(stem) ? MinorTermWeight : 1));
        var bigrams = stems.Zip(stems.Skip(1), (stem, next) => (Term: Hash($"{stem} {next}"), Weight: MinorTermWeight));
        return words.Concat(bigrams).DistinctBy(term => term.Term).ToDictionary();
    }

    /// <summary>FNV-1a, which is the same in every process.</summary>
    private static uint Hash(string term)
    {
        const uint OffsetBasis = 2166136261;
        const uint Prime = 16777619;
        var hash = OffsetBasis;
        foreach (var letter in term)
        {
            hash = (hash ^ letter) * Prime;
        }

        return hash;
    }
}

/// <summary>The features of a question for classification.</summary>
/// <param name="Stems">Its stems, in order.</param>
/// <param name="Meaning">Its vector.</param>
internal sealed record Features(string[] Stems, float[] Meaning);
