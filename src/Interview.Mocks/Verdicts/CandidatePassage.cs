using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Verdicts;

/// <summary>A passage that the candidate can cite to confirm a point.</summary>
/// <param name="Line">Its line in the conversation, or null if it was written or drawn.</param>
/// <param name="Words">The passage.</param>
internal sealed record CandidatePassage(TranscriptLine? Line, Utterance Words)
{
    /// <summary>The fewest words that count as an answer to a deep dive, or as a model's quote.</summary>
    public const int MinWords = 5;

    /// <summary>"Do links expire?" makes a point, but "Use microservices" doesn't.</summary>
    private const int MinPassageWords = 3;

    private const int MaxJoinedWords = 24;
    private const int MaxPassages = 1000;
    private const int MaxLength = 1000;

    /// <summary>The passage on one line, so that a form posts it unchanged.</summary>
    public string Text { get; } = string.Join(' ', SplitWords(Words.Text));

    /// <summary>Whether the passage contains a quote, or the quote contains it.</summary>
    public bool Overlaps(GradeEvidence? evidence)
    {
        if (evidence is not { Quote.Length: > 0 } || evidence.Line != Line?.Number)
        {
            return false;
        }

        var quote = ToKey(evidence.Quote);
        var passage = ToKey(Text);
        return quote.Contains(passage, StringComparison.Ordinal) || passage.Contains(quote, StringComparison.Ordinal);
    }

    public static int CountWords(string text) => SplitWords(text).Length;

    /// <summary>A round's passages, in order and without duplicates.</summary>
    public static ImmutableArray<CandidatePassage> ListForRound(Round round)
    {
        var spoken = from line in round.Lines
                     where line.IsCandidates && !line.IsRemark
                     from words in Split(new Utterance(line.Words))
                     select new CandidatePassage(line, words);
        var written = from words in round.Written.SelectMany(Split)
                      select new CandidatePassage(Line: null, words);
        var drawn = round.Board.Arrows.Select(arrow => new CandidatePassage(Line: null, new(arrow.Description)));
        return
        [
            .. spoken.Concat(written)
                .Where(passage => passage.Text.Length <= MaxLength)
                .Where(passage => passage.Words.Length >= MinPassageWords || passage.Line is { IsQuestion: true })
                .Concat(drawn)
                .DistinctBy(passage => ToKey(passage.Text), StringComparer.Ordinal)
                .Take(MaxPassages),
        ];
    }

    /// <summary>A review shows about ten passages at once, so a long one is offered by the sentence.</summary>
    private static IEnumerable<Utterance> Split(Utterance text) => Listener.SplitPassages(text)
        .SelectMany(passage => passage.Length > MaxJoinedWords ? passage.Sentences : [passage]);

    private static string[] SplitWords(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static string ToKey(string text) => string.Concat(text.Where(char.IsLetterOrDigit)).ToUpperInvariant();
}
