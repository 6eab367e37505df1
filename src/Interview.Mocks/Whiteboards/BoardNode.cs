using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Whiteboards;

/// <summary>A box on the whiteboard. Boxes with the same label are still distinct.</summary>
/// <param name="label">What stands on it.</param>
/// <param name="part">What it stands for.</param>
internal sealed partial class BoardNode(string label, BoardNodeKind part)
{
    private const int MaxNameLength = 40;

    public BoardNodeKind Part => part;

    /// <summary>Whether it stands for several: "API x3", or "Workers".</summary>
    public bool IsSeveral => Several.IsMatch(label) || Several.IsMatch(ShortLabel);

    /// <summary>What a question calls it: its name, or "the cache" where that is only a common word.</summary>
    public string Name => ShortLabel switch
    {
        "" => "the box without a name",
        { Length: > MaxNameLength } text => $"“{text[..MaxNameLength].TrimEnd()}…”",
        var text when BoardTerm.Find(text) is { Role: not BoardTermRole.Product } =>
            $"the {(text.Skip(1).Any(char.IsUpper) ? text : text.ToLowerInvariant())}",
        var text => text,
    };

    /// <summary>Whether the label contains any of the phrases.</summary>
    public bool Mentions(Phrases words) => words.AreIn(new Utterance(label));

    private string ShortLabel => BoardLabel.NormalizeName(BoardLabelClassifier.GetName(label));

    [GeneratedRegex(
        @"[x×]\s?([2-9]|[1-9][0-9]|n\b)|[0-9]\s?[x×]|[a-z]{2}[^siu\W]s\s*$|\b(cluster|fleet|pool)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Several { get; }
}
