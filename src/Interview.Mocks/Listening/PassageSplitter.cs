using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>Splits text into sentences and short passages, each an exact excerpt.</summary>
internal static partial class PassageSplitter
{
    private const int MaxPassageWords = 40;
    private const int MaxSentenceWords = 60;

    /// <summary>
    /// Splits text into sentences. Very long ones are cut up, because dictation may lack punctuation.
    /// </summary>
    public static IEnumerable<Utterance> SplitSentences(Utterance text) => text.Sentences.SelectMany(SplitIfTooLong);

    public static IEnumerable<Utterance> SplitPassages(Utterance text) => text.Text.Split('\n').SelectMany(SplitLine);

    private static IEnumerable<Utterance> SplitIfTooLong(Utterance sentence)
    {
        if (sentence.Length <= MaxSentenceWords)
        {
            return [sentence];
        }

        return TwentyWords.Matches(sentence.Text).Select(piece => new Utterance(piece.Value));
    }

    private static List<Utterance> SplitLine(string line)
    {
        var passages = new List<Utterance>();
        var passageStart = 0;
        var end = 0;
        foreach (var sentence in SplitSentences(new Utterance(line)))
        {
            var start = line.IndexOf(sentence.Text, end, StringComparison.Ordinal);
            end = start + sentence.Text.Length;
            if (passages is [.., var last] && CanJoin(last, sentence))
            {
                passages[^1] = new Utterance(line[passageStart..end]);
            }
            else
            {
                passages.Add(sentence);
                passageStart = start;
            }
        }

        return passages;
    }

    /// <summary>A keyword list stays by itself, so that it can be left out.</summary>
    private static bool CanJoin(Utterance passage, Utterance sentence) =>
        passage.Length + sentence.Length <= MaxPassageWords
        && KeywordLists.IsMatch(passage) == KeywordLists.IsMatch(sentence);

    [GeneratedRegex(@"\S+(\s+\S+){0,19}", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TwentyWords { get; }
}
