namespace Interview.Exchange.Items;

/// <summary>
/// Converts Moodle's short answers. Each earns a percentage of the grade, and <c>*</c> is a wildcard
/// (question/type/shortanswer, <c>compare_string_with_wildcard</c>).
/// </summary>
internal static class ShortAnswers
{
    private const char Wildcard = '*';
    private const string EscapedStar = "\\*";

    /// <summary>Escapes the wildcards in an answer for Moodle.</summary>
    public static string Write(string word) => word.Replace("*", EscapedStar, StringComparison.Ordinal);

    /// <summary>Returns the full-credit answers without wildcards, since the bank matches literally.</summary>
    /// <param name="answers">The answers, with their credit in percent and their feedback.</param>
    /// <param name="lose">Receives a warning for each piece of skipped content.</param>
    public static IEnumerable<string> ListCorrect(
        IReadOnlyCollection<(string Words, decimal Worth, string Feedback)> answers, Action<string> lose)
    {
        if (answers.Any(answer => answer.Feedback.Length > 0 || answer.Worth != 100))
        {
            lose("Feedback for a typed answer, or an answer with partial credit, was skipped.");
        }

        foreach (var (text, _, _) in answers.Where(answer => answer.Worth == 100))
        {
            var written = text.Trim();
            var words = TrimWildcards(written);
            var hasOuterWildcard = words.Length < written.Length;
            var hasInnerWildcard = words.Replace(EscapedStar, "", StringComparison.Ordinal)
                .Contains(Wildcard, StringComparison.Ordinal);
            if (hasOuterWildcard || hasInnerWildcard)
            {
                lose($"In \"{written}\" the * is a wildcard. It was skipped: words must match exactly.");
            }

            if (words.Length > 0 && !hasInnerWildcard)
            {
                yield return words.Replace(EscapedStar, "*", StringComparison.Ordinal);
            }
        }
    }

    private static string TrimWildcards(string words)
    {
        var trimmed = words.TrimEnd(Wildcard);
        var removedEscapedStar = trimmed.EndsWith('\\') && trimmed.Length < words.Length;
        if (removedEscapedStar)
        {
            trimmed += Wildcard;
        }

        return trimmed.TrimStart(Wildcard).Trim();
    }
}
