using System.Collections.Immutable;
using Interview.Questions.Scripts.Matching;

namespace Interview.Questions.Scripts;

/// <summary>What a bank knows about words: the groups in <c>interviewer/synonyms.txt</c>, and word vectors.</summary>
internal sealed class Lexicon
{
    private const int MaxTermWords = 3;

    private readonly Dictionary<string, string[]> _replacements = new(StringComparer.Ordinal);

    public Lexicon(string synonyms, WordVectors vectors)
    {
        Vectors = vectors;
        var groups = synonyms.Split('\n')
            .Select(line => Array.FindAll(line.Split('#')[0].Split(','), Stems.Word.IsMatch))
            .ToList();
        Terms = [.. groups.SelectMany(group => group)];
        foreach (var group in groups)
        {
            foreach (var term in group)
            {
                _replacements[string.Join(' ', Stems.Extract(term))] = Stems.Extract(group[0]);
            }
        }
    }

    public WordVectors Vectors { get; }

    /// <summary>Every term that has a synonym, as written.</summary>
    public ImmutableArray<string> Terms { get; }

    /// <summary>Replaces each term with the first one in its group. The longest term wins.</summary>
    public string[] ReplaceSynonyms(string[] stems)
    {
        var result = new List<string>();
        for (var start = 0; start < stems.Length;)
        {
            var length = Math.Min(MaxTermWords, stems.Length - start);
            string[]? replacement;
            while (!_replacements.TryGetValue(string.Join(' ', stems, start, length), out replacement) && length > 1)
            {
                length--;
            }

            result.AddRange(replacement ?? [stems[start]]);
            start += length;
        }

        return [.. result];
    }
}
