using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>Scores the evidence for one rubric point: its phrases, and agreement with its model sentence.</summary>
internal sealed partial class PointMatcher
{
    /// <summary>The score at which a point counts as heard.</summary>
    public const double Threshold = 1;

    // Tuned on labeled passages from public solutions. A phrase needs some agreement with the model sentence.
    private const double ExactPhraseScore = 0.45;
    private const double LoosePhraseScore = 0.3;
    private const double AgreementScore = 2.5;
    private const double PhraseWordScore = 0.15;

    /// <summary>Keeps two words of a very short point from counting as full agreement.</summary>
    private const double MinReferenceWeight = 4;

    private readonly RubricPoint _point;
    private readonly PhraseMatcher _phrases;
    private readonly Dictionary<string, double> _wordScores;
    private readonly HashSet<string> _mustBeNegated;
    private readonly HashSet<string> _mayBeNegated;
    private readonly bool _isAnalysis;

    public PointMatcher(RubricPoint point, WordNormalizer normalizer, Func<string, double> getWeight)
    {
        _point = point;
        _phrases = new PhraseMatcher(point.Heard, normalizer);
        _isAnalysis = AnalysisVerb.IsMatch(point.Text);

        var idea = ReadContent(Exclusion.Replace(RubricVerb.Replace(point.Text, ""), "not"));
        List<Token> reference = [.. idea, .. ReadContent(point.Model ?? "")];
        _mayBeNegated = SelectStems(reference, Stance.Negated);
        _mustBeNegated = SelectStems(idea, Stance.Negated);
        _mustBeNegated.ExceptWith(SelectStems(reference, Stance.Affirmed));

        var stems = reference.Select(token => token.Stem).ToHashSet(StringComparer.Ordinal);
        var scale = AgreementScore / Math.Max(MinReferenceWeight, stems.Sum(getWeight));
        _wordScores = stems.ToDictionary(stem => stem, stem => scale * getWeight(stem), StringComparer.Ordinal);
        foreach (var stem in _phrases.ContentWords.Distinct(StringComparer.Ordinal))
        {
            _wordScores[stem] = _wordScores.GetValueOrDefault(stem) + (PhraseWordScore * getWeight(stem));
        }

        List<Token> ReadContent(string text) =>
        [
            .. new StanceTagger(normalizer).Tag(new Utterance(text).Sentences)
                .SelectMany(sentence => sentence.Where(token => token.IsContent)),
        ];
    }

    /// <summary>Scores a few consecutive sentences.</summary>
    public double Score(List<List<Token>> sentences)
    {
        var tokens = sentences.SelectMany(sentence => sentence).ToList();
        var wordScore = tokens.Where(HasExpectedStance)
            .Select(token => token.Stem)
            .Distinct(StringComparer.Ordinal)
            .Sum(ScoreWord);
        if (wordScore <= 0 && _point.Model is not null)
        {
            return 0;
        }

        var exactMatches = sentences.SelectMany(_phrases.FindInOrder).ToList();
        if (exactMatches.Exists(IsAffirmed))
        {
            return wordScore + (_point.Model is null ? Threshold : ExactPhraseScore);
        }

        // An estimate with the right words may still have the wrong number.
        if (exactMatches.Count > 0 || !_point.Numbers.IsEmpty)
        {
            return 0;
        }

        var looseMatches = sentences.SelectMany(_phrases.FindInAnyOrder).Concat(_phrases.FindInOrder(tokens));
        return wordScore + (looseMatches.Any(IsAffirmed) ? LoosePhraseScore : 0);
    }

    /// <summary>How much one word suggests the point; 0 for an unrelated word.</summary>
    public double ScoreWord(string stem) => _wordScores.GetValueOrDefault(stem);

    private static HashSet<string> SelectStems(List<Token> tokens, Stance stance) =>
        tokens.Where(token => token.Stance == stance).Select(token => token.Stem).ToHashSet(StringComparer.Ordinal);

    private bool IsAffirmed(List<Token> match)
    {
        if (PhraseMatcher.IsNegative(match))
        {
            return _isAnalysis || match[0].Stance != Stance.Rejected;
        }

        // An analysis may turn its subject down: "no 301, because browsers cache it".
        return match.Skip(_isAnalysis ? match.Count - 1 : 0)
            .All(token => token.Stance == Stance.Affirmed || HasExpectedStance(token));
    }

    private bool HasExpectedStance(Token token) => token.Stance switch
    {
        Stance.Affirmed => !_mustBeNegated.Contains(token.Stem),
        Stance.Negated => _mayBeNegated.Contains(token.Stem),
        _ => _isAnalysis,
    };

    /// <summary>Starts a point about understanding an option, which a candidate can make while rejecting it.</summary>
    [GeneratedRegex(
        "^(Compares|Weighs|Names|Explains|Sees|Knows|Finds|Notices|Shows|Rejects|Doesn't|Says (why|what|which|that)) ",
        RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex AnalysisVerb { get; }

    /// <summary>Describes the candidate, and isn't part of the idea.</summary>
    [GeneratedRegex(
        "^(Asks|Compares|Weighs|Names|Explains|Sees|Knows|Finds|Shows|Concludes|Makes|Gives|Puts|Treats) ",
        RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex RubricVerb { get; }

    /// <summary>How a rubric says "not", as in "keeps typing out of the database".</summary>
    [GeneratedRegex(@"^Rejects|\b(out of|off the|away from)\b", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Exclusion { get; }
}
