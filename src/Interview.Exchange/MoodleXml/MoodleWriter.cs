using System.Collections.Frozen;
using System.Globalization;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.MoodleXml;

/// <summary>Writes a question as an element of Moodle XML.</summary>
internal static class MoodleWriter
{
    /// <summary>The Moodle question type for each of the bank's kinds.</summary>
    public static FrozenDictionary<string, string> Types { get; } = FrozenDictionary.ToFrozenDictionary(
        [
            KeyValuePair.Create(ItemKind.SingleChoice, "multichoice"),
            KeyValuePair.Create(ItemKind.MultipleChoice, "multichoice"),
            KeyValuePair.Create(ItemKind.TrueFalse, "truefalse"),
            KeyValuePair.Create(ItemKind.Numeric, "numerical"),
            KeyValuePair.Create(ItemKind.Match, "matching"),
            KeyValuePair.Create(ItemKind.Order, "ordering"),
            KeyValuePair.Create(ItemKind.Cloze, "cloze"),
            KeyValuePair.Create(ItemKind.Open, "essay"),
        ],
        StringComparer.Ordinal);

    public static XElement Write(Item item)
    {
        var prompt = Markdown.ToHtml(item.Prompt);
        var question = new XElement(
            "question",
            new XAttribute("type", Types[item.Kind]),
            new XElement("name", new XElement("text", BankText.GetTitle(item))),
            Html("questiontext", item.Kind == ItemKind.Cloze ? ClozeCode.Write(prompt, item.Words) : prompt),
            Html("generalfeedback", Markdown.ToHtml(item.Explanation)),
            new XElement("defaultgrade", Label.Find(item.Tags, Label.Points) ?? "1"),
            new XElement("idnumber", item.Id),
            WriteAnswers(item),
            item.Tags.IsEmpty
                ? null
                : new XElement("tags", item.Tags.Select(tag => new XElement("tag", new XElement("text", tag)))));
        MoodleFiles.Attach(question, item);
        return question;
    }

    private static IEnumerable<XElement> WriteAnswers(Item item) => item.Kind switch
    {
        ItemKind.SingleChoice or ItemKind.MultipleChoice =>
        [
            new XElement("single", item.Kind == ItemKind.SingleChoice),
            new XElement("shuffleanswers", !item.KeepsOrder),
            new XElement("answernumbering", item.KeepsOrder ? "ABCD" : "none"),
            .. item.Parts.Select(part => WriteAnswer(part, Share(item, part), "html", Markdown.ToHtml(part.Text))),
        ],
        ItemKind.TrueFalse => item.Parts.Select(part =>
            WriteAnswer(part, part.IsRight ? 100 : 0, "moodle_auto_format", part.Text.ToLowerInvariant())),
        ItemKind.Numeric => WriteNumbers(item),
        ItemKind.Match =>
        [
            new XElement("shuffleanswers", true),
            .. item.Parts.Select(part =>
            {
                var pair = Html("subquestion", Markdown.ToHtml(part.Text));
                pair.Add(new XElement("answer", new XElement("text", Markdown.ToHtml(part.Partner))));
                return pair;
            }),
        ],
        ItemKind.Order =>
        [
            new XElement("layouttype", "VERTICAL"),
            new XElement("selecttype", "ALL"),
            new XElement("gradingtype", "RELATIVE_ALL_PREVIOUS_AND_NEXT"),
            .. item.Parts.Select((part, index) => WriteAnswer(part, index + 1, "html", Markdown.ToHtml(part.Text))),
        ],
        ItemKind.Open => [new XElement("responseformat", "editor"), new XElement("responserequired", 1)],
        _ => [],
    };

    private static IEnumerable<XElement> WriteNumbers(Item item)
    {
        foreach (var part in item.Parts)
        {
            var answer = WriteAnswer(part, part.IsRight ? 100 : 0, "moodle_auto_format", part.Text);
            answer.Add(new XElement("tolerance", BankItem.FormatNumber(item.Tolerance)));
            yield return answer;
        }

        if (item.Unit.Length > 0)
        {
            yield return new XElement(
                "units", new XElement("unit", new XElement("multiplier", 1), new XElement("unit_name", item.Unit)));

            // The unit is optional, with no penalty for omitting it.
            yield return new XElement("unitgradingtype", 0);
            yield return new XElement("showunits", 0);
        }
    }

    private static decimal Share(Item item, ItemPart part)
    {
        var share = Math.Round(100m / item.Parts.Count(each => each.IsRight), 5);
        if (part.IsRight)
        {
            return share;
        }

        return item.Kind == ItemKind.SingleChoice ? 0 : -share;
    }

    private static XElement WriteAnswer(ItemPart part, decimal fraction, string format, string text) => new(
        "answer",
        new XAttribute("fraction", fraction.ToString("0.#####", CultureInfo.InvariantCulture)),
        new XAttribute("format", format),
        new XElement("text", text),
        Html("feedback", Markdown.ToHtml(part.Feedback)));

    private static XElement Html(string name, string html) =>
        new(name, new XAttribute("format", "html"), new XElement("text", html));
}
