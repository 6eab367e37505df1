using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Interview.Questions.Scripts;

/// <summary>A spoken or typed message, with cached tokenization.</summary>
internal sealed partial class Utterance(string text)
{
    private const string Verb = "do|does|did|is|are|can|could|should|shall|will|would|may|must|has|have|am";

    /// <summary>The pattern for the start of a question, after filler such as "ok so".</summary>
    public const string Opening = @"((and|so|ok|okay|also|but|or|then|well|hi|alright|um|sorry|for),? ){0,4}"
        + $@"((what|how|who|where|which|why)('?s)?|any|{Verb}|when ({Verb})) ";

    /// <summary>The original text.</summary>
    public string Text => text;

    /// <summary>The number of words.</summary>
    public int Length => Stems.Length;

    /// <summary>Whether it begins like a question, with or without a question mark.</summary>
    public bool BeginsLikeQuestion => Begins.IsMatch(text.Trim().Replace('’', '\'') + " ");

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
                return field =
                [.. Ends.Split(text).Select(value => new Utterance(value.Trim())).Where(utterance => utterance.Length > 0)];
            }

            return field;
        }
    }

    /// <summary>The numbers that it contains, in order.</summary>
    public ImmutableArray<StatedNumber> Numbers => field.IsDefault ? field = StatedNumber.FindAll(text) : field;

    public string[] Stems => field ??= Scripts.Stems.Extract(text);

    /// <summary>For each clause, the place of its first stem.</summary>
    private int[] Clauses =>
        field ??= Starts(Pauses.Split(text).Select(clause => Scripts.Stems.SplitWords(clause).Length));

    /// <summary>Returns the stems from the start of the clause up to an index.</summary>
    public ArraySegment<string> ClauseBefore(int place)
    {
        var found = Array.BinarySearch(Clauses, place);
        var start = Clauses[found < 0 ? ~found - 1 : found];
        return new ArraySegment<string>(Stems, start, place - start);
    }

    private static int[] Starts(IEnumerable<int> lengths)
    {
        var start = 0;
        return [0, .. lengths.Select(length => start += length)];
    }

    [GeneratedRegex(@"[,.;:!?]\s|\n|\s(?=(until|unless|but|so)\s)", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Pauses { get; }

    [GeneratedRegex($"^{Opening}", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Begins { get; }

    [GeneratedRegex(
        @"\n|(?<=[?!;])(?![?!""”])|(?<=\.)(?<!\b(e\.g|i\.e|vs|etc)\.)\s|\b[1-9]\) ",
        RegexOptions.ExplicitCapture,
        5000)]
    private static partial Regex Ends { get; }
}
