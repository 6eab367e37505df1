using System.Collections.Immutable;

namespace Interview.Questions.Scripts.Matching;

/// <summary>A mock interview's vocabulary, which corrects typos and maps synonyms to one stem.</summary>
public sealed class Vocabulary
{
    private const int MaxSynonymWords = 5;
    private const int MinTypoLength = 4;

    private readonly WordVectors _vectors;
    private readonly Dictionary<string, string> _synonyms = [with(StringComparer.Ordinal)];

    /// <summary>The correctly spelled words, most frequent first.</summary>
    private readonly string[] _knownWords;

    /// <summary>Builds the vocabulary from sample texts and groups of synonyms.</summary>
    /// <param name="texts">Texts whose words are spelled right.</param>
    /// <param name="same">Groups of words; a later group wins.</param>
    /// <param name="vectors">Knows the words of everyday English.</param>
    public Vocabulary(IEnumerable<string> texts, IEnumerable<ImmutableArray<string>> same, WordVectors vectors)
    {
        _vectors = vectors;
        _knownWords =
        [
            .. texts.SelectMany(Stems.SplitWords).Where(word => word.Length >= MinTypoLength)
                .CountBy(word => word, StringComparer.Ordinal)
                .OrderByDescending(word => word.Value)
                .Select(word => string.Intern(word.Key)),
        ];
        foreach (var group in same)
        {
            foreach (var phrase in group)
            {
                // Words in -ing count as written: "ordering" is about the order, and "orders" aren't.
                var key = Stems.SplitWords(phrase)
                    .Select(word => word.EndsWith("ing", StringComparison.Ordinal) ? word : Stems.Stem(word));
                _synonyms[string.Intern(string.Join(' ', key))] =
                    string.Intern(string.Join('-', Stems.SplitWords(group[0])));
            }
        }

        _synonyms.TrimExcess();
    }

    /// <summary>A text in lower case, without its typos.</summary>
    public string CorrectTypos(string text) =>
        Stems.Word.Replace(text.ToLowerInvariant().Replace('’', '\''), word => CorrectWord(word.Value));

    /// <summary>Stems a text and replaces synonyms, longest match first, with their group's first entry.</summary>
    internal string[] Read(string text)
    {
        var words = Stems.SplitWords(text);
        var stems = Array.ConvertAll(words, Stems.Stem);
        var result = new List<string>();
        var position = 0;
        while (position < words.Length)
        {
            var length = Math.Min(MaxSynonymWords, words.Length - position);
            while (length > 1 && FindSynonym(position, length) is null)
            {
                length--;
            }

            result.Add(FindSynonym(position, length) ?? stems[position]);
            position += length;
        }

        return [.. result];

        string? FindSynonym(int start, int length) =>
            _synonyms.GetValueOrDefault(string.Join(' ', words, start, length))
            ?? _synonyms.GetValueOrDefault(string.Join(' ', stems, start, length));
    }

    private string CorrectWord(string word)
    {
        var canCorrect = word.Length >= MinTypoLength && word.All(char.IsAsciiLetter);
        if (!canCorrect || IsKnown(word))
        {
            return word;
        }

        return Array.Find(_knownWords, known => known[0] == word[0] && IsOneTypo(word, known)) ?? word;
    }

    private bool IsKnown(string word) => _vectors.Has(word) || _knownWords.Contains(word);

    /// <summary>Determines whether words differ by one insertion, deletion, substitution, or adjacent swap.</summary>
    public static bool IsOneTypo(ReadOnlySpan<char> typed, ReadOnlySpan<char> meant)
    {
        var prefixLength = typed.CommonPrefixLength(meant);
        typed = typed[prefixLength..];
        meant = meant[prefixLength..];
        if (typed.IsEmpty || meant.IsEmpty)
        {
            return typed.Length + meant.Length == 1;
        }

        var isInsertion = typed[1..].SequenceEqual(meant);
        var isDeletion = typed.SequenceEqual(meant[1..]);
        var isSubstitution = typed[1..].SequenceEqual(meant[1..]);
        return isInsertion || isDeletion || isSubstitution || IsFirstPairSwapped(typed, meant);
    }

    private static bool IsFirstPairSwapped(ReadOnlySpan<char> typed, ReadOnlySpan<char> meant) =>
        typed.Length >= 2 && meant.StartsWith([typed[1], typed[0]]) && typed[2..].SequenceEqual(meant[2..]);
}
