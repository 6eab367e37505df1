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
        var isJudged = item.Kind is ItemKind.TrueFalse or ItemKind.Numeric;
        var parts = Sections.Split(isJudged
            ? Sections.Explain(item.Explanation, item.Parts.Where(part => part.IsRight).Select(part => part.Feedback))
            : item.Explanation);
        var level = Label.Find(item.Tags, Label.Level) ?? defaults.Level?.ToString(CultureInfo.InvariantCulture);
        var text = new StringBuilder("---\n")
            .Append(CultureInfo.InvariantCulture, $"id: {id}\n")
            .Append(CultureInfo.InvariantCulture, $"title: {Yaml.Text(GetTitle(item))}\n")
            .Append(CultureInfo.InvariantCulture, $"kind: {item.Kind}\n")
            .Append(FormatKey("topic", Label.Find(item.Tags, Label.Topic) ?? defaults.Topic))
            .Append(FormatKey("level", level))
            .AppendJoin("", FormatOptionalKeys(item))
            .Append(Yaml.List("tags", Label.Free(item.Tags)));
        var sources = Sections.Cited(item.Explanation).DefaultIfEmpty(defaults.Source ?? "").ToList();
        text.Append(sources is [""] ? "sources: []\n" : Yaml.List("sources", sources))
            .Append(FormatAnswer(item))
            .Append(CultureInfo.InvariantCulture, $"---\n\n{item.Prompt}\n\n{FormatBody(item)}");
        if (item.Kind == ItemKind.Open)
        {
            text.Append(FormatSection(Sections.ModelAnswer, parts, true))
                .Append(FormatSection(Sections.Rubric, parts, true));
        }
        else if (parts.TryGetValue(Sections.Rubric, out var rubric))
        {
            // Only written answers are graded by a rubric, but it still tells an interviewer what to look for.
            parts = parts.SetItem(Sections.Why, $"{parts.GetValueOrDefault(Sections.Why)}\n\n{rubric}".TrimStart());
        }

        return text.Append(FormatSection(Sections.Why, parts, true))
            .Append(FormatSection(Sections.CommonAnswer, parts, false))
            .Append(FormatSection(Sections.FollowUps, parts, false))
            .Append(FormatSection(Sections.RedFlags, parts, false))
            .ToString().TrimEnd('\n') + "\n";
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
        return $"{words[..(lastSpace > 0 ? lastSpace : MaxLength)]}…";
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

        foreach (var (place, mistake) in item.Parts.Where(part => !part.IsRight).Index())
        {
            var (name, feedback) = SplitMisconception(mistake.Feedback);
            text.Append(place == 0 ? "mistakes:\n" : "")
                .Append(CultureInfo.InvariantCulture, $"  - value: {Yaml.Text(mistake.Text + unit)}\n")
                .Append(CultureInfo.InvariantCulture, $"    {FormatKey("misconception", name)}")
                .Append(feedback.Length > 0 ? $"    feedback: {Yaml.Text(feedback)}\n" : "");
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

        var end = feedback.IndexOf(". ", StringComparison.Ordinal);
        var name = feedback[Misconception.Length..(end < 0 ? feedback.Length : end)];
        return (Markdown.ToPlain(name).TrimEnd('.'), end < 0 ? "" : feedback[(end + 2)..]);
    }

    private static string FormatBody(Item item) => item.Kind switch
    {
        ItemKind.SingleChoice or ItemKind.MultipleChoice =>
            FormatList(item, (part, _) => part.IsRight ? "- [x] " : "- [ ] "),
        ItemKind.Order => FormatList(item, (_, place) => $"{place + 1}. "),
        ItemKind.Match => FormatTable(item),
        ItemKind.TrueFalse => item.Parts.FirstOrDefault(part => !part.IsRight)?.Feedback is { Length: > 0 } feedback
            ? $"{MarkdownWriter.Quoted(feedback)}\n\n"
            : "",
        _ => "",
    };

    private static string FormatList(Item item, Func<ItemPart, int, string> mark)
    {
        const int BelowHyphen = 2;
        var text = new StringBuilder();
        foreach (var (place, part) in item.Parts.Index())
        {
            var start = mark(part, place);
            var feedback = part.Feedback.Length > 0 ? $"\n{MarkdownWriter.Quoted(part.Feedback)}" : "";
            var indent = start.StartsWith('-') ? BelowHyphen : start.Length;
            text.Append(MarkdownWriter.Indented(start, part.Text + feedback, indent)).Append('\n');
        }

        return text.Append('\n').ToString();
    }

    private static string FormatTable(Item item)
    {
        var hasReasons = item.Parts.Any(part => part.Feedback.Length > 0);
        var header = Cells("", Escaping.EscapeWords(item.Asked), "");
        var rows = item.Parts.Select(part => Cells(part.Text, part.Partner, part.Feedback));
        return $"{TableWriter.Write([header, .. rows])}\n\n";

        IReadOnlyList<string> Cells(params IEnumerable<string> cells) =>
            [.. cells.Take(hasReasons ? 3 : 2).Select(InlineWriter.OneLine)];
    }
}
