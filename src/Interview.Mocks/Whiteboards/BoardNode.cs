using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Whiteboards;

/// <summary>A box on the whiteboard. Boxes with the same label are still distinct.</summary>
/// <param name="label">The box's text.</param>
/// <param name="part">The kind of component that the box represents.</param>
internal sealed partial class BoardNode(string label, BoardNodeKind part)
{
    private const int MaxNameLength = 40;

    public BoardNodeKind Part => part;

    /// <summary>Whether the box represents several instances, such as "API x3" or "Workers".</summary>
    public bool IsSeveral => Several.IsMatch(label) || Several.IsMatch(ShortLabel);

    /// <summary>
    /// The name to use in questions: the label, or a phrase such as "the cache" if the label is generic.
    /// </summary>
    public string Name => FormatName(ShortLabel);

    /// <summary>Whether the label contains any of the phrases.</summary>
    public bool Mentions(Phrases words) => words.AreIn(new Utterance(label));

    private string ShortLabel => BoardLabel.NormalizeName(BoardLabelClassifier.GetName(label));

    private static string FormatName(string text)
    {
        if (text.Length == 0)
        {
            return "the box without a name";
        }

        if (text.Length > MaxNameLength)
        {
            return $"“{text[..MaxNameLength].TrimEnd()}…”";
        }

        var isGeneric = BoardTerm.Find(text) is { Role: not BoardTermRole.Product };
        if (!isGeneric)
        {
            return text;
        }

        var hasInnerCapitals = text.Skip(1).Any(char.IsUpper);
        return hasInnerCapitals ? $"the {text}" : $"the {text.ToLowerInvariant()}";
    }

    [GeneratedRegex(
        @"[x×]\s?([2-9]|[1-9][0-9]|n\b)|[0-9]\s?[x×]|[a-z]{2}[^siu\W]s\s*$|\b(cluster|fleet|pool)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Several { get; }
}
