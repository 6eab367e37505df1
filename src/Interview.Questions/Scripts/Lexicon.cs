using System.Collections.Immutable;
using Interview.Questions.Scripts.Matching;

namespace Interview.Questions.Scripts;

/// <summary>What a bank knows about words: the groups in <c>interviewer/synonyms.txt</c>, and word vectors.</summary>
public sealed class Lexicon
{
    private const int MaxTermWords = 3;

    private readonly Dictionary<string, string[]> _replacements = [with(StringComparer.Ordinal)];

    public Lexicon(string synonyms, WordVectors vectors)
    {
        Vectors = vectors;
        var groups = synonyms.Split('\n').Select(ParseGroup).ToList();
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
        var start = 0;
        while (start < stems.Length)
        {
            var (replacement, length) = FindLongestTerm(stems, start);
            result.AddRange(replacement);
            start += length;
        }

        return [.. result];
    }

    private static string[] ParseGroup(string line)
    {
        var withoutComment = line.Split('#')[0];
        return Array.FindAll(withoutComment.Split(','), Stems.Word.IsMatch);
    }

    /// <summary>Finds the term at an index. A stem that begins no term is its own replacement.</summary>
    private (string[] Replacement, int Length) FindLongestTerm(string[] stems, int start)
    {
        for (var length = Math.Min(MaxTermWords, stems.Length - start); length > 0; length--)
        {
            if (_replacements.TryGetValue(string.Join(' ', stems, start, length), out var replacement))
            {
                return (replacement, length);
            }
        }

        return ([stems[start]], 1);
    }
}
