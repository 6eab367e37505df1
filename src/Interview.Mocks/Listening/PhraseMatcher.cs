using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>Finds a script's phrases in tokens.</summary>
internal sealed class PhraseMatcher(Phrases phrases, WordNormalizer normalizer)
{
    private const int MaxGapWords = 15;

    /// <summary>How many other content words may come between a phrase's words when they're out of order.</summary>
    private const int MaxExtraWords = 4;

    private readonly (Phrase Phrase, string[] Keywords)[] _readings =
    [
        .. phrases.Written.SelectMany(written => Phrase.Read(written, normalizer.Normalize))
            .DistinctBy(phrase => string.Join(' ', phrase.Parts), StringComparer.Ordinal)
            .Select(phrase => (phrase, phrase.Words.Where(IsKeyword).Distinct(StringComparer.Ordinal).ToArray())),
    ];

    public IEnumerable<string> ContentWords =>
        _readings.SelectMany(reading => reading.Keywords).Where(SpokenWord.IsContentWord);

    public IEnumerable<PhraseMatch> FindInOrder(List<SpokenWord> tokens) =>
        from reading in ListCandidates(tokens)
        from start in Enumerable.Range(0, tokens.Count)
        where tokens[start].Stem == reading.Phrase.Words.First()
        let match = MatchAt(reading.Phrase, tokens, start)
        where match.Count > 0
        select new PhraseMatch(reading.Phrase, match);

    public IEnumerable<PhraseMatch> FindInAnyOrder(List<SpokenWord> tokens)
    {
        var words = tokens.FindAll(token => IsKeyword(token.Stem));
        return from reading in ListCandidates(tokens)
               where reading.Keywords.Count(SpokenWord.IsContentWord) > 1
               from start in Enumerable.Range(0, words.Count)
               let match = words.Skip(start).Take(reading.Keywords.Length + MaxExtraWords)
                   .IntersectBy(reading.Keywords, token => token.Stem, StringComparer.Ordinal)
                   .ToList()
               where match.Count == reading.Keywords.Length
               select new PhraseMatch(reading.Phrase, match);
    }

    private static bool IsKeyword(string stem) => stem == SpokenWord.Not || SpokenWord.IsContentWord(stem);

    private IEnumerable<(Phrase Phrase, string[] Keywords)> ListCandidates(List<SpokenWord> tokens)
    {
        Predicate<string> isPresent = tokens.Select(token => token.Stem).ToHashSet(StringComparer.Ordinal).Contains;
        return _readings.Where(reading => Array.TrueForAll(reading.Keywords, isPresent));
    }

    private static List<SpokenWord> MatchAt(Phrase phrase, List<SpokenWord> tokens, int position)
    {
        var match = new List<SpokenWord>();
        var allowedGap = 0;
        foreach (var part in phrase.Parts)
        {
            if (part == Stems.Gap)
            {
                allowedGap = MaxGapWords;
                continue;
            }

            var next = tokens.FindIndex(position, token => token.Stem == part);
            if (next < 0 || tokens[position..next].Count(token => token.IsContent) > allowedGap)
            {
                return [];
            }

            match.Add(tokens[next]);
            position = next + 1;
            allowedGap = 0;
        }

        return match;
    }
}

/// <summary>A phrase, and the tokens that match it.</summary>
internal sealed record PhraseMatch(Phrase Phrase, List<SpokenWord> Tokens)
{
    /// <summary>Whether the phrase is itself negative, such as "never waits", so its words should be negated.</summary>
    public bool IsNegative => Phrase.Words.Any(StanceTagger.IsNegation);

    /// <summary>Whether it's a term such as "unique constraint", which rarely matches by accident.</summary>
    public bool IsCompound =>
        !Phrase.Parts.Contains(Stems.Gap, StringComparer.Ordinal) && Phrase.Words.Count(SpokenWord.IsContentWord) > 1;
}
