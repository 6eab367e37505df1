using System.Globalization;
using System.Text;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Gift;

/// <summary>Writes a question as GIFT: in Markdown, which people can read, or in HTML where Moodle needs it.</summary>
internal sealed class GiftWriter
{
    private readonly Item _item;
    private readonly bool _isHtml;

    private GiftWriter(Item item)
    {
        _item = item;
        _isHtml = item.Parts.SelectMany(part => new[] { part.Text, part.Feedback })
            .Append(item.Prompt)
            .Append(item.Explanation)
            .Any(HasScripts);
    }

    /// <summary>The question with an empty line at its end.</summary>
    public static string Write(Item item) => new GiftWriter(item).Write();

    // Moodle's Markdown has no syntax for superscripts and subscripts.
    private static bool HasScripts(string text)
    {
        if (!text.AsSpan().ContainsAny('^', '~'))
        {
            return false;
        }

        var html = Markdown.ToHtml(text);
        return html.Contains("<sup>", StringComparison.Ordinal) || html.Contains("<sub>", StringComparison.Ordinal);
    }

    private static string FormatLabel(string text) => text.Replace("]", "\\]", StringComparison.Ordinal);

    private string Write()
    {
        var text = new StringBuilder();
        if (_item.Id.Length > 0 || _item.Tags.Length > 0)
        {
            AppendLabels(text);
        }

        if (_item.Title.Length > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"::{GiftText.Escape(_item.Title)}::");
        }

        var explanation = _item.Explanation.Length > 0 ? $"####{FormatText(_item.Explanation)}\n" : "";
        var (before, answers, after) = FormatBody();
        text.Append(_isHtml ? "[html]" : "[markdown]").Append(before);
        if (_item.Kind != ItemKind.Cloze)
        {
            text.Append(' ');
        }

        text.Append(CultureInfo.InvariantCulture, $"{{{answers}{explanation}}}{after}\n");
        return text.ToString();
    }

    private void AppendLabels(StringBuilder text)
    {
        text.Append("//");
        if (_item.Id.Length > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $" [id:{FormatLabel(_item.Id)}]");
        }

        foreach (var tag in _item.Tags)
        {
            text.Append(CultureInfo.InvariantCulture, $" [tag:{FormatLabel(tag)}]");
        }

        text.Append('\n');
    }

    private (string Before, string Answers, string After) FormatBody()
    {
        if (_item.Kind == ItemKind.Cloze)
        {
            return FormatCloze();
        }

        var answers = _item.Kind switch
        {
            ItemKind.TrueFalse => FormatTrueFalse(),
            ItemKind.Numeric => "#\n" + FormatLines(FormatNumber),
            ItemKind.Match => "\n" + FormatLines(FormatPair),
            ItemKind.Open => "",
            _ => "\n" + FormatLines(FormatOption),
        };
        return (FormatText(_item.Prompt), answers, "");
    }

    private (string Before, string Answers, string After) FormatCloze()
    {
        var answers = Gaps.Cut(_item.Prompt).Answers;
        var (before, _, after) = Gaps.Cut(ToMarkup(_item.Prompt));
        var lines = answers.Select(answer => $"={GiftText.Escape(ShortAnswers.Write(answer))}\n");
        return (GiftText.Escape(before), "\n" + string.Concat(lines), GiftText.Escape(after));
    }

    private string FormatTrueFalse()
    {
        var right = _item.Parts.First(part => part.IsRight);
        var wrong = _item.Parts.First(part => !part.IsRight);

        // The wrong answer's feedback comes first, so it needs its # even when it's empty if other feedback follows.
        var wrongFeedback = right.Feedback.Length > 0 ? $"#{FormatText(wrong.Feedback)}" : FormatFeedback(wrong);
        return $"{right.Text[0]}{wrongFeedback}{FormatFeedback(right)}\n";
    }

    private string FormatNumber(ItemPart part)
    {
        var weight = part.IsRight ? "" : "%0%";
        return $"={weight}{part.Text}:{BankItem.FormatNumber(_item.Tolerance)}{FormatFeedback(part)}";
    }

    private string FormatPair(ItemPart part) =>
        $"={GiftText.EscapeLeft(ToMarkup(part.Text))} -> {GiftText.EscapeWords(part.Partner)}";

    private string FormatOption(ItemPart part) => $"{Mark(part)}{FormatText(part.Text)}{FormatFeedback(part)}";

    private string ToMarkup(string text) => _isHtml ? Markdown.ToHtml(text) : text;

    private string FormatText(string text) => GiftText.Escape(ToMarkup(text));

    private string FormatLines(Func<ItemPart, string> write) =>
        string.Concat(_item.Parts.Select(part => write(part) + '\n'));

    private string FormatFeedback(ItemPart part) => part.Feedback.Length > 0 ? $"#{FormatText(part.Feedback)}" : "";

    // In multiple choice, a wrong pick costs as much as a correct one earns, as in the bank.
    private string Mark(ItemPart part)
    {
        if (_item.Kind == ItemKind.SingleChoice)
        {
            return part.IsRight ? "=" : "~";
        }

        var share = Math.Round(100m / _item.Parts.Count(each => each.IsRight), 5);
        return $"~%{(part.IsRight ? "" : "-")}{BankItem.FormatNumber(share)}%";
    }
}
