namespace Interview.Exchange.Unused;

/// <summary>The words of an imported question, to check that its reader dropped none of the file's.</summary>
/// <remarks>The check knows nothing about the readers, so it also finds losses that they don't know about.</remarks>
internal sealed class QuestionWords
{
    // A short word can be inside another by chance, like "not" in "another". If a longer word is inside another, markup
    // had split the whole word in the file.
    private const int MinPartLength = 4;

    private readonly string _text;
    private readonly HashSet<string> _words;

    public QuestionWords(string text)
    {
        _text = text;
        _words = Split(text).ToHashSet(StringComparer.OrdinalIgnoreCase);
    }

    public bool ContainsAll(string text) => Split(text).All(word => IsKeySyntax(word) || Contains(word));

    /// <summary>Splits a text into runs of letters and runs of digits.</summary>
    private static IEnumerable<string> Split(string text)
    {
        var start = 0;
        while (start < text.Length)
        {
            Func<char, bool> isInWord = char.IsDigit(text[start]) ? char.IsDigit : char.IsLetter;
            var end = start;
            while (end < text.Length && isInWord(text[end]))
            {
                end++;
            }

            if (end > start)
            {
                yield return text[start..end];
            }

            start = Math.Max(end, start + 1);
        }
    }

    // Options are labeled "b)" or "[x]", and keys are written "AC" or "Option A and C". A question keeps neither.
    private static bool IsKeySyntax(string word) =>
        (word.Length == 1 && char.IsAsciiLetter(word[0]))
        || !word.AsSpan().ContainsAnyExceptInRange('A', 'I')
        || word.ToLowerInvariant() is "option" or "choice" or "and";

    private bool Contains(string word)
    {
        if (_words.Contains(word))
        {
            return true;
        }

        // Chinese and Japanese have no spaces, so a run of letters can end anywhere.
        var canBePart = word.Length >= MinPartLength || !word.All(char.IsAscii);
        return canBePart && _text.Contains(word, StringComparison.Ordinal);
    }
}
