using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Finds the prediction or fix that a candidate typed instead of pressing its button.</summary>
internal static class TypedOption
{
    /// <summary>Words that can surround an option without changing it, as in "I'd say about 135 seconds".</summary>
    private static readonly HashSet<string> Fillers = new(
        """
        a about an answer around be choose go guess i id ill is it its maybe my ok pick probably roughly say so the
        think will with would
        """.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries),
        StringComparer.Ordinal);

    private static readonly List<string> Numbers =
        ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];

    private static readonly List<string> Ordinals = ["first", "second", "third", "fourth", "fifth", "sixth"];

    /// <summary>Returns the label of the one option that the message names, or null if that's unclear.</summary>
    public static string? Find(CurveballChoice choice, Utterance message)
    {
        var words = ListWords(message.Text);
        if (words.Count == 0)
        {
            return null;
        }

        if (FindOnly(choice, label => ListWords(label).SequenceEqual(words, StringComparer.Ordinal)) is { } named)
        {
            return named;
        }

        // Among numbers, "3" is an answer and not a position. "135" names "135 seconds", but "135 minutes" doesn't.
        var isNumber = words.TrueForAll(word => char.IsDigit(word[0]));
        if (isNumber && choice.Options.Count(label => !StatedNumber.FindAll(label).IsEmpty) > 1)
        {
            return FindByNumber(choice, message);
        }

        return choice.Options.ElementAtOrDefault(FindPosition(words));
    }

    private static string? FindByNumber(CurveballChoice choice, Utterance message)
    {
        if (message.Numbers is not [var number])
        {
            return null;
        }

        return FindOnly(choice, label => StatedNumber.FindAll(label) is [var labeled] && labeled.IsSame(number));
    }

    /// <summary>Reads "3", "option 3", or "the third one" as an index. Returns -1 for anything else.</summary>
    /// <remarks>Number words are already digits here, so "the third one" arrives as "third" and "1".</remarks>
    private static int FindPosition(List<string> words) => words switch
    {
        [var ordinal, "1" or "option"] when Ordinals.Contains(ordinal) => Ordinals.IndexOf(ordinal),
        [var ordinal] when Ordinals.Contains(ordinal) => Ordinals.IndexOf(ordinal),
        ["option" or "number", var digit] => ParseDigitAsIndex(digit),
        [var digit] => ParseDigitAsIndex(digit),
        _ => -1,
    };

    private static int ParseDigitAsIndex(string word) =>
        word.Length == 1 && char.IsBetween(word[0], '1', '9') ? word[0] - '1' : -1;

    private static string? FindOnly(CurveballChoice choice, Func<string, bool> matches) =>
        choice.Options.Where(matches).ToList() is [var only] ? only : null;

    private static List<string> ListWords(string text) =>
    [
        .. Stems.SplitWords(text.Replace(",", "", StringComparison.Ordinal))
            .Where(word => !Fillers.Contains(word))
            .Select(ReplaceNumberWord),
    ];

    private static string ReplaceNumberWord(string word)
    {
        var number = Numbers.IndexOf(word);
        return number >= 0 ? $"{number}" : word;
    }
}
