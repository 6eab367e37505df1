namespace Interview.Judge.Searching;

/// <summary>The source of the judged code and the check, with LF line endings.</summary>
internal sealed record Sources(string Code, string Check)
{
    private const int MaxQuoteLength = 60;

    public string this[Source source] => source == Source.Code ? Code : Check;

    public bool Mention(params string[] words) => Array.Exists(
        words, word => Code.Contains(word, StringComparison.Ordinal) || Check.Contains(word, StringComparison.Ordinal));

    public static string Quote(string text, int maxLength = MaxQuoteLength) =>
        $"`{Shorten(text, maxLength).Replace('`', '\'')}`";

    /// <summary>Fits text on one line, without control characters, which a terminal would act on.</summary>
    public static string Shorten(string text, int maxLength = MaxQuoteLength)
    {
        var line = string.Join(' ', text.Split('\n', StringSplitOptions.TrimEntries));
        if (line.Length > maxLength)
        {
            var splitsSurrogatePair = char.IsHighSurrogate(line[maxLength - 2]);
            var length = splitsSurrogatePair ? maxLength - 2 : maxLength - 1;
            line = line[..length] + "…";
        }

        return string.Concat(line.Select(character => char.IsControl(character) ? ' ' : character));
    }
}
