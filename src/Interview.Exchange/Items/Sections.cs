using System.Collections.Immutable;
using Interview.Exchange.Markup;
using Interview.Questions.Reading;

namespace Interview.Exchange.Items;

/// <summary>
/// Joins and splits the sections shown after an answer. Other formats have one field for them, so each section except a
/// leading explanation starts with a bold line that's both readable and parsable.
/// </summary>
public static class Sections
{
    internal const string ModelAnswer = "Model answer";
    public const string Rubric = "Rubric";
    public const string FollowUps = Headings.FollowUps;
    public const string RedFlags = Headings.RedFlags;
    public const string Why = "Why";
    internal const string CommonAnswer = "Where the common answer errs";
    internal const string Sources = "Sources";

    internal static readonly ImmutableArray<string> Names =
        [ModelAnswer, Rubric, Why, CommonAnswer, FollowUps, RedFlags, Sources];

    /// <summary>Joins parts; those that are empty are left out.</summary>
    internal static string Join(params IEnumerable<(string Name, string Text)> parts)
    {
        var written = parts.Where(part => part.Text.Length > 0).ToList();
        return string.Join("\n\n", written.Select((part, index) =>
            index == 0 && part.Name == Why ? part.Text : $"**{part.Name}**\n\n{part.Text}"));
    }

    /// <summary>Splits text into named sections. Text without a heading is the explanation.</summary>
    internal static ImmutableDictionary<string, string> Split(string text)
    {
        var blocks = new Dictionary<string, List<string>>(StringComparer.Ordinal);
        var name = Why;
        foreach (var block in text.Split("\n\n"))
        {
            if (Names.FirstOrDefault(each => block == $"**{each}**") is { } next)
            {
                name = next;
            }
            else if (blocks.TryGetValue(name, out var sectionBlocks))
            {
                sectionBlocks.Add(block);
            }
            else
            {
                blocks[name] = [block];
            }
        }

        return blocks.ToImmutableDictionary(
            part => part.Key, part => string.Join("\n\n", part.Value), StringComparer.Ordinal);
    }

    /// <summary>Adds something to the explanation of a text.</summary>
    internal static string Explain(string text, params IEnumerable<string> more)
    {
        var paragraphs = more.Prepend(Split(text).GetValueOrDefault(Why, "")).Where(part => part.Length > 0);
        return Set(text, Why, string.Join("\n\n", paragraphs));
    }

    /// <summary>Replaces one section of a text.</summary>
    internal static string Set(string text, string section, string content)
    {
        var parts = Split(text).SetItem(section, content);
        return Join(Names.Select(name => (name, parts.GetValueOrDefault(name, ""))));
    }

    /// <summary>Adds a rubric to an explanation.</summary>
    internal static string WithRubric(string text, params IEnumerable<string> points) =>
        Join((Rubric, List(points)), (Why, text));

    /// <summary>Writes a list. Each entry is an item or a list of items.</summary>
    internal static string List(IEnumerable<string> entries) => string.Join('\n', entries
        .Where(entry => entry.Length > 0)
        .Select(entry => entry is ['*', ' ', ..] ? entry : MarkdownWriter.Indented("* ", entry)));

    /// <summary>Returns the sources that an export wrote. An import keeps only their keys.</summary>
    /// <remarks>Each starts with a lowercase key, which a source that a person typed doesn't.</remarks>
    internal static string GetExportedSources(string text)
    {
        if (!text.Contains($"**{Sources}**", StringComparison.Ordinal))
        {
            return "";
        }

        var lines = Split(text).GetValueOrDefault(Sources, "").Split('\n');

        // The caller checks that no word of the file was lost, and the heading is one of those words.
        return string.Join('\n', lines.Where(IsLowercaseBullet).Prepend(Sources));

        static bool IsLowercaseBullet(string line) => line is ['*', ' ', >= 'a' and <= 'z', ..];
    }

    /// <summary>Returns the citations in a text, each as a source key and a location.</summary>
    internal static IEnumerable<string> Cited(string text) =>
        from line in Split(text).GetValueOrDefault(Sources, "").Split('\n')
        where line.StartsWith("* ", StringComparison.Ordinal)
        let words = Markdown.ToPlain(line[2..])
        select words.Split(": ")[0];
}
