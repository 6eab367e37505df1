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
            text.Append("//").Append(_item.Id.Length > 0 ? $" [id:{FormatLabel(_item.Id)}]" : "")
                .AppendJoin("", _item.Tags.Select(tag => $" [tag:{FormatLabel(tag)}]")).Append('\n');
        }

        if (_item.Title.Length > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"::{GiftText.Escape(_item.Title)}::");
        }

        var explanation = _item.Explanation.Length > 0 ? $"####{FormatText(_item.Explanation)}\n" : "";
        var (before, answers, after) = Answers();
        return text.Append(_isHtml ? "[html]" : "[markdown]").Append(before)
            .Append(_item.Kind == ItemKind.Cloze ? "" : " ")
            .Append(CultureInfo.InvariantCulture, $"{{{answers}{explanation}}}{after}\n")
            .ToString();
    }

    private (string Before, string Answers, string After) Answers()
    {
        switch (_item.Kind)
        {
            case ItemKind.TrueFalse:
                var right = _item.Parts.First(part => part.IsRight);
                var wrong = _item.Parts.First(part => !part.IsRight);
                var toWrong = right.Feedback.Length > 0 ? $"#{FormatText(wrong.Feedback)}" : FormatFeedback(wrong);
                return (FormatText(_item.Prompt), $"{right.Text[0]}{toWrong}{FormatFeedback(right)}\n", "");
            case ItemKind.Numeric:
                var tolerance = BankItem.FormatNumber(_item.Tolerance);
                return (FormatText(_item.Prompt), "#\n" + FormatLines(part =>
                    $"={(part.IsRight ? "" : "%0%")}{part.Text}:{tolerance}{FormatFeedback(part)}"), "");
            case ItemKind.Match:
                return (FormatText(_item.Prompt), "\n" + FormatLines(part =>
                    $"={GiftText.EscapeLeft(Form(part.Text))} -> {GiftText.EscapeWords(part.Partner)}"), "");
            case ItemKind.Cloze:
                var answers = Gaps.Cut(_item.Prompt).Answers;
                var (before, _, after) = Gaps.Cut(Form(_item.Prompt));
                return (GiftText.Escape(before), "\n" + string.Concat(answers.Select(answer =>
                    $"={GiftText.Escape(WrittenAnswers.Write(answer))}\n")), GiftText.Escape(after));
            case ItemKind.Open:
                return (FormatText(_item.Prompt), "", "");
            default:
                return (FormatText(_item.Prompt), "\n"
                    + FormatLines(part => $"{Mark(part)}{FormatText(part.Text)}{FormatFeedback(part)}"), "");
        }
    }

    private string Form(string text) => _isHtml ? Markdown.ToHtml(text) : text;

    private string FormatText(string text) => GiftText.Escape(Form(text));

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
