using System.Text.RegularExpressions;

namespace Interview.Questions.Scripts.Matching;

/// <summary>Takes a message apart into its questions, by its words and punctuation alone.</summary>
internal static partial class MessageParts
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const int TimeoutMilliseconds = 5000;

    /// <summary>The questions. Statements belong to the question after them, or to the last one.</summary>
    public static IEnumerable<string> SplitQuestions(Utterance message)
    {
        var questions = new List<string>();
        var statements = "";
        foreach (var sentence in message.Sentences)
        {
            // "Is it A, and is it B?" is two questions. "If it's A, is it B?" and "Is it A, or is it B?" are one.
            var parts = sentence.BeginsLikeQuestion ? QuestionSeparatorRegex.Split(sentence.Text) : [sentence.Text];
            foreach (var part in parts)
            {
                var isQuestion = sentence.IsQuestion && (parts.Length == 1 || !new Utterance(part).IsEmpty);
                if (isQuestion)
                {
                    questions.Add(statements + part);
                    statements = "";
                }
                else
                {
                    statements += $"{part} ";
                }
            }
        }

        if (statements.Length == 0)
        {
            return questions;
        }

        return [.. questions.SkipLast(1), $"{questions.LastOrDefault()} {statements}"];
    }

    /// <summary>The items of a short list, such as "Latency and availability?"; none for any other question.</summary>
    public static string[] SplitItems(string question)
    {
        if (new Utterance(question).Sentences.Length != 1 || NotAListRegex.IsMatch(question))
        {
            return [];
        }

        var items = ItemSeparatorRegex.Split(question);
        return items.Length is 2 or 3 ? items : [];
    }

    /// <summary>Determines whether a question, such as "And how long?", may refer to the previous one.</summary>
    public static bool MayFollowUp(string question) => FollowUpRegex.IsMatch(question);

    /// <summary>Determines whether a question, such as "And for writes?", clearly continues the last one.</summary>
    public static bool FollowsUp(string question) => FollowUpRegex.Match(question).Groups["for"].Success;

    /// <summary>Whether a message announces a summary.</summary>
    public static bool Recaps(Utterance message) => RecapRegex.IsMatch(message.Text);

    [GeneratedRegex($"(,? (and|also|plus)|,(?! or | but )) (?={Utterance.Opening})", Options, TimeoutMilliseconds)]
    private static partial Regex QuestionSeparatorRegex { get; }

    [GeneratedRegex(@",? and |, | & | \+ ", Options, TimeoutMilliseconds)]
    private static partial Regex ItemSeparatorRegex { get; }

    /// <summary>Matches hypotheticals, alternatives, and asides, which aren't lists of questions.</summary>
    [GeneratedRegex(
        @"\b(if|say|suppose|imagine|because|between|when (i|we|an?|the|my))\b|^\W*after\b|, (or|including|even|like)\b"
        + @"|\b(ok|okay|fine|acceptable) to\b",
        Options,
        TimeoutMilliseconds)]
    private static partial Regex NotAListRegex { get; }

    [GeneratedRegex(
        @"^\s*((?<for>(and |even |what about )?for)|and|or|also|even|how|why|when|what about)\b",
        Options,
        TimeoutMilliseconds)]
    private static partial Regex FollowUpRegex { get; }

    [GeneratedRegex(
        @"\b((to|let me|i'll|quick) (recap|summari[sz]e|sum up)|repeat that back|here's my list|requirements are:)",
        Options,
        TimeoutMilliseconds)]
    private static partial Regex RecapRegex { get; }
}
