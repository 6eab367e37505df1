using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Items;

/// <summary>Writes a question as a bank file. Missing fields are left blank for lint to report.</summary>
internal static class BankText
{
    private const string Misconception = "Misconception:";

    /// <summary>The text of the file.</summary>
    /// <param name="item">The question.</param>
    /// <param name="id">The path of the file without its ending, such as <c>replication/quorum-overlap</c>.</param>
    /// <param name="defaults">The values for fields that a question omits.</param>
    public static string Write(Item item, string id, ImportDefaults defaults)
    {
        var text = $"---\n{FormatFrontMatter(item, id, defaults)}---\n\n"
            + $"{item.Prompt}\n\n{FormatBody(item)}{FormatSections(item)}";
        return text.TrimEnd('\n') + "\n";
    }

    /// <summary>Returns the title or, if it's empty, the start of the prompt without cloze answers.</summary>
    public static string GetTitle(Item item)
    {
        const int MaxLength = 70;
        if (item.Title.Length > 0)
        {
            return item.Title;
        }

        var words = Markdown.ToPlain(Gaps.Hide(item.Prompt));
        if (words.Length <= MaxLength)
        {
            return words;
        }

        var lastSpace = words.LastIndexOf(' ', MaxLength);
        var end = lastSpace > 0 ? lastSpace : MaxLength;
        return $"{words[..end]}…";
    }

    private static string FormatFrontMatter(Item item, string id, ImportDefaults defaults)
    {
        var level = Label.Find(item.Tags, Label.Level) ?? defaults.Level?.ToString(CultureInfo.InvariantCulture);
        var sources = Sections.Cited(item.Explanation).DefaultIfEmpty(defaults.Source ?? "").ToList();
        return new StringBuilder()
            .Append(CultureInfo.InvariantCulture, $"id: {id}\n")
            .Append(CultureInfo.InvariantCulture, $"title: {Yaml.Text(GetTitle(item))}\n")
            .Append(CultureInfo.InvariantCulture, $"kind: {item.Kind}\n")
            .Append(FormatKey("topic", Label.Find(item.Tags, Label.Topic) ?? defaults.Topic))
            .Append(FormatKey("level", level))
            .AppendJoin("", FormatOptionalKeys(item))
            .Append(Yaml.List("tags", Label.Free(item.Tags)))
            .Append(sources is [""] ? "sources: []\n" : Yaml.List("sources", sources))
            .Append(FormatAnswer(item))
            .ToString();
    }

    private static string FormatSections(Item item)
    {
        var explanation = item.Explanation;
        if (item.Kind is ItemKind.TrueFalse or ItemKind.Numeric)
        {
            var feedback = item.Parts.Where(part => part.IsRight).Select(part => part.Feedback);
            explanation = Sections.Explain(explanation, feedback);
        }

        var parts = Sections.Split(explanation);
        var text = new StringBuilder();
        if (item.Kind == ItemKind.Open)
        {
            text.Append(FormatSection(Sections.ModelAnswer, parts, isNeeded: true))
                .Append(FormatSection(Sections.Rubric, parts, isNeeded: true));
        }
        else if (parts.TryGetValue(Sections.Rubric, out var rubric))
        {
            // Only written answers are graded by a rubric, but it still tells an interviewer what to look for.
            parts = parts.SetItem(Sections.Why, $"{parts.GetValueOrDefault(Sections.Why)}\n\n{rubric}".TrimStart());
        }

        return text.Append(FormatSection(Sections.Why, parts, isNeeded: true))
            .Append(FormatSection(Sections.CommonAnswer, parts, isNeeded: false))
            .Append(FormatSection(Sections.FollowUps, parts, isNeeded: false))
            .Append(FormatSection(Sections.RedFlags, parts, isNeeded: false))
            .ToString();
    }

    private static IEnumerable<string> FormatOptionalKeys(Item item)
    {
        foreach (var label in (string[])[Label.TeamTopic, Label.Points, Label.Minutes])
        {
            if (Label.Find(item.Tags, label) is { Length: > 0 } value)
            {
                yield return FormatKey(label.TrimEnd(':'), value);
            }
        }

        if (item.KeepsOrder || item.RefersToPositions)
        {
            yield return FormatKey(Label.KeepOrder, "true");
        }
    }

    private static string FormatKey(string name, string? value) =>
        string.IsNullOrEmpty(value) ? $"{name}:\n" : $"{name}: {Yaml.Text(value)}\n";

    private static string FormatSection(string name, ImmutableDictionary<string, string> parts, bool isNeeded)
    {
        if (parts.TryGetValue(name, out var text))
        {
            return $"## {name}\n\n{text}\n\n";
        }

        return isNeeded ? $"## {name}\n\n" : "";
    }

    private static string FormatAnswer(Item item) => item.Kind switch
    {
        ItemKind.TrueFalse => FormatKey("answer", item.Parts.First(part => part.IsRight).Text.ToLowerInvariant()),
        ItemKind.Numeric => FormatNumber(item),
        ItemKind.Order => Yaml.List("before", item.Before),
        ItemKind.Cloze => Yaml.List("words", item.Words),
        _ => "",
    };

    private static string FormatNumber(Item item)
    {
        var unit = item.Unit.Length > 0 ? $" {item.Unit}" : "";
        var answer = item.Parts.First(part => part.IsRight).Text;
        var text = new StringBuilder($"answer: {Yaml.Text(answer + unit)}\n");
        if (item.Tolerance != 0)
        {
            text.Append(FormatKey("tolerance", BankItem.FormatNumber(item.Tolerance) + unit));
        }

        var mistakes = item.Parts.Where(part => !part.IsRight).ToList();
        if (mistakes.Count > 0)
        {
            text.Append("mistakes:\n");
        }

        foreach (var mistake in mistakes)
        {
            var (name, feedback) = SplitMisconception(mistake.Feedback);
            text.Append(CultureInfo.InvariantCulture, $"  - value: {Yaml.Text(mistake.Text + unit)}\n");
            text.Append(CultureInfo.InvariantCulture, $"    {FormatKey("misconception", name)}");
            if (feedback.Length > 0)
            {
                text.Append(CultureInfo.InvariantCulture, $"    feedback: {Yaml.Text(feedback)}\n");
            }
        }

        return text.ToString();
    }

    // Numeric front matter has separate keys for the misconception and its feedback.
    private static (string Name, string Feedback) SplitMisconception(string feedback)
    {
        if (!feedback.StartsWith(Misconception, StringComparison.Ordinal))
        {
            return ("", feedback);
        }

        var parts = feedback[Misconception.Length..].Split(". ", 2);
        var name = Markdown.ToPlain(parts[0]).TrimEnd('.');
        return (name, parts.Length > 1 ? parts[1] : "");
    }

    private static string FormatBody(Item item) => item.Kind switch
    {
        ItemKind.SingleChoice or ItemKind.MultipleChoice =>
            FormatList(item, (part, _) => part.IsRight ? "- [x] " : "- [ ] "),
        ItemKind.Order => FormatList(item, (_, index) => $"{index + 1}. "),
        ItemKind.Match => FormatTable(item),
        ItemKind.TrueFalse => FormatWrongAnswerFeedback(item),
        _ => "",
    };

    private static string FormatWrongAnswerFeedback(Item item)
    {
        var feedback = item.Parts.FirstOrDefault(part => !part.IsRight)?.Feedback;
        return string.IsNullOrEmpty(feedback) ? "" : $"{MarkdownWriter.Quoted(feedback)}\n\n";
    }

    private static string FormatList(Item item, Func<ItemPart, int, string> mark)
    {
        const int BulletIndent = 2;
        var text = new StringBuilder();
        foreach (var (index, part) in item.Parts.Index())
        {
            var start = mark(part, index);
            var feedback = part.Feedback.Length > 0 ? $"\n{MarkdownWriter.Quoted(part.Feedback)}" : "";
            var indent = start.StartsWith('-') ? BulletIndent : start.Length;
            text.Append(MarkdownWriter.Indented(start, part.Text + feedback, indent)).Append('\n');
        }

        return text.Append('\n').ToString();
    }

    private static string FormatTable(Item item)
    {
        var hasReasons = item.Parts.Any(part => part.Feedback.Length > 0);
        var columnCount = hasReasons ? 3 : 2;
        var header = Cells("", Escaping.EscapeWords(item.Asked), "");
        var rows = item.Parts.Select(part => Cells(part.Text, part.Partner, part.Feedback));
        return $"{TableWriter.Write([header, .. rows])}\n\n";

        IReadOnlyList<string> Cells(params IEnumerable<string> cells) =>
            [.. cells.Take(columnCount).Select(InlineWriter.OneLine)];
    }
}
