using System.Text.RegularExpressions;
using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;

namespace Interview.Data.Upgrades.FrozenReports;

/// <summary>Turns a model's review, which was stored in parts, into one text in Markdown.</summary>
internal static partial class CritiqueText
{
    /// <summary>Returns null if the session has no review, or only a reply in one piece.</summary>
    public static string? Rewrite(MockState state, IEnumerable<StoredMockEvent> events)
    {
        // A critique that was already rewritten has no marks, not even an empty list.
        if (new OldReviewLog(events).Model is not { Marks: not null } review)
        {
            return null;
        }

        List<string> parts = [.. review.Critique, review.Next];
        if (review.Opinion.Length > 0)
        {
            parts.Insert(0, $"Its opinion: {review.Opinion}");
        }

        if (review.Best is { } best)
        {
            parts.Add($"Your best moment: “{best.Quote}”");
        }

        foreach (var (id, mark) in review.Marks.OrderBy(mark => mark.Key, StringComparer.Ordinal))
        {
            if (state.Mock.FindPoint(MockPlace.Read(id)) is { } point)
            {
                parts.Add($"It heard “{point.Plain}” in “{mark.Quote}”");
            }
        }

        parts.RemoveAll(string.IsNullOrWhiteSpace);
        if (parts.Count == 0)
        {
            return null;
        }

        var paragraphs = parts.Select(part => Punctuation.Replace(part, @"\$0"));
        return string.Join("\n\n", paragraphs.Append(review.Text)).TrimEnd();
    }

    /// <summary>What Markdown could take for formatting.</summary>
    [GeneratedRegex(@"[\\`*_\[\]<>#|~&$]", RegexOptions.None, 1000)]
    private static partial Regex Punctuation { get; }
}
