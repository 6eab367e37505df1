using System.Net;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Anki;

/// <summary>Parses cloze deletions: <c>{{c1::leader::a node}}</c> is card number, answer, and hint.</summary>
internal static partial class AnkiCloze
{
    private const string Occlusion = "image-occlusion:";

    // The limits of a cloze question.
    private const int MaxGaps = 6;
    private const int MaxGapLength = 60;

    // Anki's own limit.
    private const int MaxCards = 500;

    /// <summary>Lists the numbers of a field's cards. Each card hides its own gaps, and shows the others.</summary>
    public static IEnumerable<string> ListCards(string field)
    {
        if (field.Contains(Occlusion, StringComparison.Ordinal))
        {
            return [];
        }

        return DeletionRegex().Matches(field).SelectMany(GetCards).Distinct(StringComparer.Ordinal).Take(MaxCards);
    }

    /// <summary>Reads one card as HTML. If its gaps can't be typed, it has blanks and a model answer instead.</summary>
    /// <exception cref="UnreadableException">
    /// The field has an image occlusion, nested deletions, or no deletions.
    /// </exception>
    public static (string Prompt, string? ModelAnswer) Read(string field, string card, Action<string> lose)
    {
        if (field.Contains(Occlusion, StringComparison.Ordinal))
        {
            throw new UnreadableException("It hides parts of a picture.");
        }

        if (!DeletionRegex().IsMatch(field))
        {
            throw new UnreadableException("It has no cloze deletions.");
        }

        // The match of an outer gap ends at the inner gap's closing braces, so its answer lacks them.
        if (DeletionRegex().Matches(field).Any(gap => HasDeletions(GetAnswer(gap) + "}}")))
        {
            throw new UnreadableException("It has a gap inside another gap.");
        }

        var gaps = DeletionRegex().Matches(field).Where(IsOnCard).ToList();
        if (gaps.Exists(gap => gap.Groups["hint"].Success))
        {
            lose("A gap's hint was skipped.");
        }

        var canBeTyped = gaps.Count <= MaxGaps && gaps.Select(GetWords)
            .All(words => words.Length <= MaxGapLength && Gaps.Format(words) != Gaps.Impossible);
        if (canBeTyped)
        {
            return (Hide(gap => WebUtility.HtmlEncode(Gaps.Format(GetWords(gap)))), null);
        }

        return (Hide(_ => "…"), string.Join("<br>", gaps.Select(GetAnswer)));

        bool IsOnCard(Match gap) => GetCards(gap).Contains(card, StringComparer.Ordinal);

        string GetWords(Match gap) => Markdown.ToPlain(Markdown.FromHtml(GetAnswer(gap), lose));

        string Hide(MatchEvaluator hide) =>
            DeletionRegex().Replace(field, gap => IsOnCard(gap) ? hide(gap) : GetAnswer(gap));
    }

    /// <summary>Determines whether a field has a cloze deletion.</summary>
    public static bool HasDeletions(string field) => DeletionRegex().IsMatch(field);

    /// <summary>Replaces each cloze deletion with an ellipsis.</summary>
    public static string MaskDeletions(string field) => DeletionRegex().Replace(field, "…");

    private static string GetAnswer(Match gap) => gap.Groups["answer"].Value;

    private static string[] GetCards(Match gap) => gap.Groups["cards"].Value.Split(',');

    [GeneratedRegex(
        @"\{\{c(?<cards>[0-9,]+)::(?<answer>.*?)(::(?<hint>.*?))?\}\}",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex DeletionRegex();
}
