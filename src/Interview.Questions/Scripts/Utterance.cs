using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Interview.Questions.Scripts;

/// <summary>A spoken or typed message, with cached tokenization.</summary>
public sealed partial class Utterance(string text)
{
    private const string Verb = "do|does|did|is|are|can|could|should|shall|will|would|may|must|has|have|am";

    /// <summary>The pattern for the start of a question, after filler such as "ok so".</summary>
    internal const string Opening = @"((and|so|ok|okay|also|but|or|then|well|hi|alright|um|sorry|for),? ){0,4}"
        + $@"((what|how|who|where|which|why)('?s)?|any|{Verb}|when ({Verb})) ";

    /// <summary>The original text.</summary>
    public string Text => text;

    /// <summary>The number of words.</summary>
    public int Length => Stems.Length;

    /// <summary>Whether it begins like a question, with or without a question mark.</summary>
    public bool BeginsLikeQuestion => QuestionStartRegex.IsMatch(text.Trim().Replace('’', '\'') + " ");

    /// <summary>Whether the text starts like a question or ends with a question mark.</summary>
    public bool IsQuestion => text.TrimEnd().EndsWith('?') || BeginsLikeQuestion;

    /// <summary>Whether the text has only stop words, such as "ok so".</summary>
    public bool IsEmpty => Stems.All(Scripts.Stems.StopWords.Contains);

    /// <summary>Its sentences and lines that have a word.</summary>
    public ImmutableArray<Utterance> Sentences
    {
        get
        {
            if (field.IsDefault)
            {
                var sentences = SentenceEndRegex.Split(text).Select(sentence => new Utterance(sentence.Trim()));
                field = [.. sentences.Where(sentence => sentence.Length > 0)];
            }

            return field;
        }
    }

    /// <summary>The numbers that it contains, in order.</summary>
    public ImmutableArray<StatedNumber> Numbers
    {
        get
        {
            if (field.IsDefault)
            {
                field = StatedNumber.FindAll(text);
            }

            return field;
        }
    }

    public string[] Stems => field ??= Scripts.Stems.Extract(text);

    /// <summary>For each clause, the place of its first stem.</summary>
    private int[] ClauseStarts => field ??= FindClauseStarts();

    /// <summary>Returns the stems from the start of the clause up to an index.</summary>
    internal ArraySegment<string> ClauseBefore(int index)
    {
        // Without an exact match, the search returns the complement of the next clause's index.
        var found = Array.BinarySearch(ClauseStarts, index);
        var clause = found >= 0 ? found : ~found - 1;
        var start = ClauseStarts[clause];
        return new ArraySegment<string>(Stems, start, index - start);
    }

    private int[] FindClauseStarts()
    {
        List<int> starts = [0];
        foreach (var clause in ClauseEndRegex.Split(text))
        {
            starts.Add(starts[^1] + Scripts.Stems.SplitWords(clause).Length);
        }

        return [.. starts];
    }

    [GeneratedRegex(@"[,.;:!?]\s|\n|\s(?=(until|unless|but|so)\s)", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex ClauseEndRegex { get; }

    [GeneratedRegex($"^{Opening}", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex QuestionStartRegex { get; }

    [GeneratedRegex(
        @"\n|(?<=[?!;])(?![?!""”])|(?<=\.)(?<!\b(e\.g|i\.e|vs|etc)\.)\s|\b[1-9]\) ",
        RegexOptions.ExplicitCapture,
        5000)]
    private static partial Regex SentenceEndRegex { get; }
}
