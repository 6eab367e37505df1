using System.Text.RegularExpressions;

namespace Interview.Exchange.FreeText;

/// <summary>Finds the marks on a question's options, and takes them off. Emphasis that all have marks none.</summary>
internal sealed partial class OptionMarks
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private const string Correct = @"[(\[](correct|(correct|right) answer)[)\]]|(<-+|←) ?correct( answer)?";

    private readonly List<TextSpan> _options;

    public OptionMarks(List<TextSpan> options)
    {
        _options = options;
        var texts = options.ConvertAll(option => MarkRegex().Replace(option.Text, "").Trim());
        var areAllItalic = options.TrueForAll(option => StartsWithStar(option) && EndsWithStar(option.Text));
        Sure = FindAll(index => CorrectRegex().IsMatch(options[index].Source)
            || (StartsWithStar(options[index]) && !areAllItalic));
        Bold = FindSome(index => IsBold(options[index], texts[index]));

        // Where several options end with a star, as in "char*", the stars are text.
        var stars = FindAll(index => EndsWithStar(texts[index]));
        var areSpaced = Array.TrueForAll(stars, index => texts[index] is [.., ' ', '*']);
        var mayBeMarks = Sure.Length == 0
            ? stars.Length == 1 || areSpaced
            : stars is [var only] && StartsWithStar(options[only]) && !areSpaced;
        Starred = mayBeMarks ? FindSome(stars.Contains) : [];
        Texts = [.. texts.Select((text, index) =>
            RemoveBold(areAllItalic || Starred.Contains(index) ? text[..^1].TrimEnd() : text))];
    }

    /// <summary>The options with a checked box, a check mark, "(correct)", or a star before the letter.</summary>
    public int[] Sure { get; }

    public int[] Bold { get; }

    /// <summary>The options that end with a star, which can also be their text, as in "SELECT *".</summary>
    public int[] Starred { get; }

    public List<string> Texts { get; }

    public bool Any => Sure.Length + Bold.Length + Starred.Length > 0;

    private static bool StartsWithStar(TextSpan option) =>
        option.Kind == SpanKind.Option && LeadingStarRegex().IsMatch(option.Source);

    private static bool EndsWithStar(string text) => text is [_, .., '*'] && text.AsSpan().Count('*') == 1;

    private static bool IsBold(TextSpan option, string text) =>
        RemoveBold(text) != text || BoldLabelRegex().IsMatch(option.Source);

    private static string RemoveBold(string text) =>
        text.Split("**") is ["", [_, ..] bold, "" or "."] ? bold.Trim() : text;

    private int[] FindAll(Func<int, bool> isMarked) => [.. Enumerable.Range(0, _options.Count).Where(isMarked)];

    private int[] FindSome(Func<int, bool> isMarked) =>
        FindAll(isMarked) is var found && found.Length < _options.Count ? found : [];

    [GeneratedRegex(@"^\s*([-*+]|\d+\.)\s+\[x\]|[✅✔✓☑]|\s[*_]*(" + Correct + @")[*_.\s]*$", Options)]
    private static partial Regex CorrectRegex();

    [GeneratedRegex(
        @"\s*[✅✔✓☑❌✗✘]\uFE0F?|\s+(\*+(" + Correct + @")\*+|_+(" + Correct + ")_+|" + Correct
            + @"|[(\[](incorrect|wrong)( answer)?[)\]])",
        Options)]
    private static partial Regex MarkRegex();

    [GeneratedRegex(@"^\s*([-+]\s+)?\*\(?[a-z]", Options)]
    private static partial Regex LeadingStarRegex();

    /// <summary>Matches a bold letter, or a list item that's bold as a whole.</summary>
    [GeneratedRegex(@"^\s*([-*+•]\s+)?\*\*\(?[a-z][.):]|^\s*([-*+•]|\d+[.)])\s+\*\*[^*]+\*\*\s*$", Options)]
    private static partial Regex BoldLabelRegex();
}
