using System.Runtime.CompilerServices;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using Interview.Questions.Scripts.Matching;

namespace Interview.Mocks.Listening;

/// <summary>
/// Detects which rubric points a candidate's text seems to make. The candidate can override the result.
/// </summary>
/// <remarks>It's thread-safe, and shared by all sessions of a mock.</remarks>
public sealed class Listener
{
    /// <summary>How many consecutive sentences can make a point together.</summary>
    private const int WindowSentences = 3;

    /// <summary>A sentence reports a question if "ask" is among this many of its first words.</summary>
    private const int ReportedQuestionWords = 4;

    private static readonly ConditionalWeakTable<MockScript, Listener> ByScript = [];

    private readonly ConditionalWeakTable<RubricPoint, PointMatcher> _matchers = [];
    private readonly ConditionalWeakTable<Utterance, List<Sentence>> _sentences = [];
    private readonly WordVectors _vectors;
    private readonly WordNormalizer _normalizer;
    private readonly List<HashSet<string>> _wordsByPoint;

    public Listener(Lexicon lexicon, IEnumerable<RubricPoint> rubric)
    {
        var texts = rubric.Select(point => string.Join(' ', [point.Text, point.Model, .. point.Heard.Written]))
            .ToList();
        _vectors = lexicon.Vectors;
        _normalizer = new WordNormalizer(lexicon, texts);
        _wordsByPoint = texts.ConvertAll(text => _normalizer.Normalize(text).ToHashSet(StringComparer.Ordinal));
    }

    public static Listener ForMock(QuestionBank bank, MockInterview mock) =>
        ByScript.GetValue(bank.Scripts.GetScript(mock), script => new Listener(bank.Scripts.Lexicon, script.Points));

    /// <summary>Whether a message or a line of notes seems to make a point.</summary>
    public bool Detects(RubricPoint point, Utterance text) =>
        point.Drills is null && Score(point, text) >= PointMatcher.Threshold;

    /// <summary>Whether a text affirms one of the phrases, such as those of a red flag, word for word.</summary>
    public bool Detects(Phrases phrases, Utterance text)
    {
        if (!phrases.AreIn(text))
        {
            return false;
        }

        var tokens = GetSentences(text).SelectMany(sentence => sentence.Tokens).ToList();
        return new PhraseMatcher(phrases, _normalizer).FindInOrder(tokens).Any(IsAffirmed);
    }

    /// <summary>Sorts passages by how close they are to a point, the closest first.</summary>
    /// <remarks>Word vectors find the topic but can't tell right from wrong, so they only count here.</remarks>
    internal IEnumerable<T> Rank<T>(RubricPoint point, IEnumerable<T> passages, Func<T, Utterance> getText)
    {
        var meaning = _vectors.Embed($"{point.Text} {point.Model}".ToLowerInvariant());
        return from passage in passages
               let text = getText(passage)
               let score = Score(point, text)
               let similarity = Algebra.Dot(meaning, _vectors.Embed(text.Text.ToLowerInvariant()))
               orderby score >= PointMatcher.Threshold descending,
                   score + ScoreSharedWords(point, text) + similarity descending
               select passage;
    }

    /// <summary>Counts the words that a text shares with a point, its model sentence, and its phrases.</summary>
    internal int CountSharedWords(RubricPoint point, Utterance text) =>
        GetMatcher(point).CountWords(GetSentences(text).SelectMany(sentence => sentence.Tokens));

    /// <summary>Splits a message or a document into passages that can be read at a glance.</summary>
    internal static IEnumerable<Utterance> SplitPassages(Utterance text) => PassageSplitter.SplitPassages(text);

    internal static bool IsKeywordList(Utterance text) => KeywordLists.IsMatch(text);

    /// <summary>Whether a sentence is a question, or reports one: "I'd ask how many replicas there are".</summary>
    internal static bool IsAsking(Utterance sentence) =>
        sentence.IsQuestion || sentence.Stems.Take(ReportedQuestionWords).Contains("ask", StringComparer.Ordinal);

    private static bool IsAffirmed(PhraseMatch match) => match.IsNegative
        ? match.Tokens[0].Stance == Stance.Affirmed
        : match.Tokens.TrueForAll(token => token.Stance == Stance.Affirmed);

    private double Score(RubricPoint point, Utterance text)
    {
        var sentences = GetSentences(text).FindAll(sentence => CanMakePoint(point, sentence.Text));
        var tokens = sentences.ConvertAll(sentence => sentence.Tokens);
        return tokens.Select((_, first) => GetMatcher(point).Score([.. tokens.Skip(first).Take(WindowSentences)]))
            .DefaultIfEmpty()
            .Max();
    }

    /// <summary>A point such as "Asks about bursts" takes a question, and a question makes no other point.</summary>
    private static bool CanMakePoint(RubricPoint point, Utterance sentence)
    {
        if (point.Intents.IsEmpty && !point.Text.StartsWith("Asks ", StringComparison.Ordinal))
        {
            return !(sentence.Text.EndsWith('?') && sentence.BeginsLikeQuestion);
        }

        return !point.Heard.Written.IsEmpty || IsAsking(sentence);
    }

    private double ScoreSharedWords(RubricPoint point, Utterance text) =>
        GetMatcher(point).ScoreWords(GetSentences(text).SelectMany(sentence => sentence.Tokens));

    private PointMatcher GetMatcher(RubricPoint point) =>
        _matchers.GetValue(point, key => new PointMatcher(key, _normalizer, GetWeight));

    /// <summary>Inverse document frequency: 1 for a word that only one point has, and less for common ones.</summary>
    private double GetWeight(string stem)
    {
        var pointsWithWord = Math.Max(1, _wordsByPoint.Count(words => words.Contains(stem)));
        return Math.Log(1 + ((double)_wordsByPoint.Count / pointsWithWord), 1 + _wordsByPoint.Count);
    }

    private List<Sentence> GetSentences(Utterance text) => _sentences.GetValue(text, ReadSentences);

    private List<Sentence> ReadSentences(Utterance text)
    {
        var isList = IsKeywordList(text);
        var sentences = PassageSplitter.SplitSentences(text).Where(sentence => !IsInKeywordList(sentence)).ToList();
        var tagged = new StanceTagger(_normalizer).Tag(sentences);
        return [.. sentences.Zip(tagged, (sentence, tokens) => new Sentence(sentence, tokens))];

        // A sentence that's too short to judge goes by the whole text.
        bool IsInKeywordList(Utterance sentence) =>
            sentence.Length < KeywordLists.MinWords ? isList : IsKeywordList(sentence);
    }

    private sealed record Sentence(Utterance Text, List<SpokenWord> Tokens);
}
