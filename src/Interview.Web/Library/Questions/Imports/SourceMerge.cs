using System.Text.RegularExpressions;
using Interview.Exchange;
using Interview.Questions;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Updates a question's source from an import, and keeps the parts that the file has no place for.</summary>
/// <param name="ignoredParts">The keys that the import filled in itself.</param>
/// <param name="columnParts">The keys and sections that the file has a column for. An empty cell clears them.</param>
internal sealed partial class SourceMerge(IReadOnlySet<string> ignoredParts, IReadOnlySet<string> columnParts)
{
    private const string Fence = "\n---\n";

    private static readonly string[] KindSpecificParts =
        ["answer:", "tolerance:", "mistakes:", "before:", "words:", "keep-order:", "## Model answer", "## Rubric"];

    [GeneratedRegex("^[a-z-]+:", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex KeyRegex { get; }

    /// <summary>Returns the merged source, which is the existing one if the file changes nothing.</summary>
    public string Merge(Question existing, Question imported)
    {
        if (existing.Source.Split(Fence, 2) is not [var oldKeys, var oldBody]
            || imported.Source.Split(Fence, 2) is not [var newKeys, var newBody])
        {
            return imported.Source.Replace(imported.Id, existing.Id, StringComparison.Ordinal);
        }

        var keys = MergeText(oldKeys, newKeys, KeyRegex, separator: "\n", ending: "");
        var body = MergeText(oldBody, newBody, QuestionSource.SectionHeading, separator: "\n\n", ending: "\n");
        return keys + Fence + body;

        string MergeText(string before, string after, Regex partNameRegex, string separator, string ending)
        {
            var parts = Split(before, partNameRegex);
            if (existing.Kind != imported.Kind)
            {
                foreach (var name in KindSpecificParts)
                {
                    parts.Remove(name);
                }
            }

            Update(parts, Split(after, partNameRegex));
            if (parts.SequenceEqual(Split(before, partNameRegex)))
            {
                return before;
            }

            return string.Join(separator, parts.Select(part => part.Key + part.Value)) + ending;
        }
    }

    private static bool IsEmpty(string? text) => text?.Trim() is null or "" or "[]";

    /// <summary>Splits a text into named parts. What precedes the first has an empty name.</summary>
    private static OrderedDictionary<string, string> Split(string text, Regex partNameRegex)
    {
        var parts = new OrderedDictionary<string, string>(StringComparer.Ordinal);
        var names = partNameRegex.Matches(text).Select(match => match.Value).Prepend("");
        foreach (var (name, part) in names.Zip(partNameRegex.Split(text)))
        {
            // A code block can repeat a heading.
            var wholePart = parts.TryGetValue(name, out var earlier) ? $"{earlier}\n\n{name}{part}" : part;
            parts[name] = wholePart.TrimEnd();
        }

        return parts;
    }

    private void Update(OrderedDictionary<string, string> parts, OrderedDictionary<string, string> imported)
    {
        foreach (var (name, text) in imported.Where(part => !ignoredParts.Contains(part.Key)))
        {
            if (!IsEmpty(text) && text.Trim() != parts.GetValueOrDefault(name)?.Trim())
            {
                parts[name] = text;
            }
        }

        var cleared = columnParts
            .Where(name => IsEmpty(imported.GetValueOrDefault(name)) && !IsEmpty(parts.GetValueOrDefault(name)));
        foreach (var name in cleared)
        {
            if (imported.TryGetValue(name, out var empty))
            {
                parts[name] = empty;
            }
            else
            {
                parts.Remove(name);
            }
        }
    }
}
