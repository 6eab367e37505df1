using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Exchange.Markup;
using Interview.Questions.Kinds.Numeric;

namespace Interview.Exchange.Items;

/// <summary>Changes a question's kind, using only what it already says.</summary>
public static partial class KindConverter
{
    private const string CheckMark = "✅";

    public static ImmutableArray<string> Kinds { get; } =
        [ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric, ItemKind.Open];

    /// <summary>Returns null if the answer doesn't fit the kind.</summary>
    internal static Item? Convert(Item item, string kind)
    {
        if (item.Kind == kind)
        {
            return item;
        }

        if (ItemKind.IsDrill(item.Kind))
        {
            return null;
        }

        return (item.Kind, kind) switch
        {
            (_, ItemKind.Open) => ToWritten(item),
            (ItemKind.Open, _) => FromWritten(item, kind),
            (ItemKind.SingleChoice, ItemKind.MultipleChoice) => item with { Kind = kind },
            (ItemKind.MultipleChoice, ItemKind.SingleChoice) when item.Parts.Count(part => part.IsRight) == 1 =>
                item with { Kind = kind },
            _ => null,
        };
    }

    /// <summary>
    /// Lets a written question be scored automatically, if its whole answer is a number or a Boolean.
    /// </summary>
    internal static Item FitToAnswer(Item item)
    {
        var sections = Sections.Split(item.Explanation);
        if (item.Kind != ItemKind.Open || sections.ContainsKey(Sections.Rubric))
        {
            return item;
        }

        var answer = Markdown.ToPlain(sections.GetValueOrDefault(Sections.ModelAnswer, "")).TrimEnd('.');
        if (bool.TryParse(answer, out _))
        {
            return Convert(item, ItemKind.TrueFalse) ?? item;
        }

        // In "2PC" and "2 phases", the letters are part of the answer, not its unit.
        var unit = NumberRegex().Match(answer).Groups["unit"].Value;
        var hasOnlyUnit = unit is "" or "%" || Units.Seconds(unit) is not null || DataUnit.Parse(unit) is not null;
        return (hasOnlyUnit ? Convert(item, ItemKind.Numeric) : null) ?? item;
    }

    private static Item ToWritten(Item item)
    {
        var answer = item.Kind switch
        {
            ItemKind.TrueFalse or ItemKind.Numeric => $"{item.Parts.First(part => part.IsRight).Text} {item.Unit}",
            ItemKind.Cloze => Markdown.FromHtml(
                Gaps.Replace(Markdown.ToHtml(item.Prompt), words => $"<b>{Markdown.Encode(words[0])}</b>")),
            ItemKind.Match => Sections.List(
                item.Parts.Where(part => part.Text.Length > 0).Select(part => $"{part.Text}: {part.Partner}")),
            ItemKind.Order => Sections.List(item.Parts.Select(part => part.Text)),
            _ => Sections.List(item.Parts.Select(part => part.IsRight ? $"{CheckMark} {part.Text}" : part.Text)),
        };
        var explanation = Sections.Explain(item.Explanation, item.Parts.Select(part => part.Feedback));
        return item with
        {
            Kind = ItemKind.Open,
            Prompt = item.Kind == ItemKind.Cloze ? Gaps.Hide(item.Prompt) : item.Prompt,
            Parts = [],
            Explanation = Sections.Set(explanation, Sections.ModelAnswer, answer.Trim()),
        };
    }

    private static Item? FromWritten(Item item, string kind)
    {
        var answer = Sections.Split(item.Explanation).GetValueOrDefault(Sections.ModelAnswer, "");
        var plain = Markdown.ToPlain(answer).TrimEnd('.');
        item = item with { Kind = kind, Explanation = Sections.Set(item.Explanation, Sections.ModelAnswer, "") };
        return (kind, plain.ToLowerInvariant()) switch
        {
            (ItemKind.TrueFalse, "true" or "t" or "yes" or "y") => item with { Parts = [new ItemPart("True")] },
            (ItemKind.TrueFalse, "false" or "f" or "no" or "n") => item with { Parts = [new ItemPart("False")] },
            (ItemKind.Numeric, _) => ToNumeric(item, plain),
            (ItemKind.SingleChoice or ItemKind.MultipleChoice, _) => ToChoice(item, answer),
            _ => null,
        };
    }

    private static Item? ToNumeric(Item item, string answer)
    {
        var match = NumberRegex().Match(WrittenNumber.ConvertNumberWord(answer));
        if (!match.Success)
        {
            return null;
        }

        return item with
        {
            Parts = [new ItemPart(match.Groups["number"].Value.Replace(",", "", StringComparison.Ordinal))],
            Unit = match.Groups["unit"].Value,
        };
    }

    /// <summary>Takes the options from the answer's first list, where correct ones are bold or checked.</summary>
    private static Item? ToChoice(Item item, string answer)
    {
        var list = ListRegex().Match(answer);
        var texts = list.Value.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' ', 2)[1]);
        ImmutableArray<ItemPart> parts = [.. texts.Select(ReadOption)];
        var maxCorrect = item.Kind == ItemKind.SingleChoice ? 1 : parts.Length - 1;
        var correct = parts.Count(part => part.IsRight);
        if (correct == 0 || correct > maxCorrect)
        {
            return null;
        }

        return item with
        {
            Prompt = $"{item.Prompt}\n\n{answer[..list.Index]}".TrimEnd(),
            Parts = parts,
            Explanation = Sections.Explain(item.Explanation, answer[(list.Index + list.Length)..].Trim()),
        };
    }

    private static ItemPart ReadOption(string text)
    {
        var unmarked = text.Replace(CheckMark, "", StringComparison.Ordinal).Trim();

        // An option is correct if all of it is bold, or if it had a check mark.
        return unmarked.Split("**") is ["", var bold, ""]
            ? new ItemPart(bold.Trim())
            : new ItemPart(unmarked, IsRight: unmarked != text);
    }

    [GeneratedRegex(
        @"(^(\*|[0-9]+\.) .+\n*){2,}(\n\n|\z)",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex ListRegex();

    // "00042" is a code, and would lose its zeros as a number.
    [GeneratedRegex(
        @"^(?<number>-?([1-9][0-9]{0,2}(,[0-9]{3})+|0|[1-9][0-9]*)(\.[0-9]+)?) ?(?<unit>[\p{L}%/]*)$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NumberRegex();
}
