using System.Collections.Immutable;
using System.Globalization;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using static Interview.Exchange.Qti.QtiNames;

namespace Interview.Exchange.Qti;

/// <summary>The declarations, body, and scoring rules of an exported QTI item.</summary>
/// <param name="Declarations">The response declarations, with their correct values.</param>
/// <param name="Body">The prompt and its interaction.</param>
/// <param name="Scoring">The rules that set the score.</param>
/// <param name="HasFeedback">Whether the chosen option selects the feedback.</param>
internal sealed record QtiInteraction(
    IEnumerable<XElement> Declarations,
    IEnumerable<XElement> Body,
    IEnumerable<XElement> Scoring,
    bool HasFeedback = false)
{
    private const int UnlimitedChoices = 0;

    /// <summary>Returns the identifier of the option at a zero-based index.</summary>
    public static string Choice(int index) => string.Create(CultureInfo.InvariantCulture, $"choice-{index + 1}");

    /// <summary>The interaction of a question.</summary>
    public static QtiInteraction Of(Item item) => item.Kind switch
    {
        ItemKind.SingleChoice => Single(item),
        ItemKind.MultipleChoice => Multiple(item),
        ItemKind.Numeric => Number(item),
        ItemKind.Match => Match(item),
        ItemKind.Order => Order(item),
        ItemKind.Cloze => Gapped(item),
        _ => new QtiInteraction(
            [Declare("single", "string", [])], PromptWith(item, Interaction("extended-text")), []),
    };

    private static QtiInteraction Single(Item item) => new(
        [Declare("single", "identifier", Right(item))],
        PromptWith(item, Options(item, max: 1)),
        [WhenRight(Element("match", Named("variable", Response), Named("correct", Response)))],
        HasFeedback: true);

    private static QtiInteraction Multiple(Item item)
    {
        var share = 1m / Right(item).Count();
        var worth = item.Parts.Select((part, index) => (Choice(index), part.IsRight ? share : -share));
        return new QtiInteraction(
            [Declare("multiple", "identifier", Right(item), Mapping(worth))],
            PromptWith(item, Options(item, max: UnlimitedChoices)),
            [Sum(Response)],
            HasFeedback: true);
    }

    private static QtiInteraction Number(Item item)
    {
        var tolerance = BankItem.FormatNumber(item.Tolerance);
        var isNear = Element(
            "equal",
            new XAttribute("tolerance-mode", "absolute"),
            new XAttribute("tolerance", $"{tolerance} {tolerance}"),
            Named("variable", Response),
            Named("correct", Response));
        return new QtiInteraction(
            [Declare("single", "float", [item.Parts[0].Text])],
            PromptWith(item, new XElement(QtiNames.Item + "p", Interaction("text-entry"))),
            [WhenRight(isNear)]);
    }

    private static QtiInteraction Order(Item item) => new(
        [Declare("ordered", "identifier", Right(item))],
        PromptWith(item, Interaction("order", new XAttribute("shuffle", "true"), Choices(item))),
        [WhenRight(Element("match", Named("variable", Response), Named("correct", Response)))]);

    private static QtiInteraction Match(Item item)
    {
        var partners = item.Parts.Select(part => part.Partner).Distinct(StringComparer.Ordinal).ToList();
        var rows = item.Parts.Where(part => part.Text.Length > 0).ToList();
        var pairs = rows.Select((row, index) => $"{Choice(index)} {Partner(partners.IndexOf(row.Partner))}").ToList();
        var sets = Interaction(
            "match",
            new XAttribute("shuffle", "true"),
            new XAttribute("max-associations", rows.Count),
            Element("simple-match-set", rows.Select((row, index) => Associable(Choice(index), row.Text, max: 1))),
            Element("simple-match-set", partners.Select((text, index) =>
                Associable(Partner(index), text, rows.Count))));
        return new QtiInteraction(
            [Declare("multiple", "directedPair", pairs, Mapping(pairs.Select(pair => (pair, 1m / rows.Count))))],
            PromptWith(item, sets),
            [Sum(Response)]);
    }

    private static QtiInteraction Gapped(Item item)
    {
        var gaps = ImmutableArray.CreateBuilder<XElement>();
        var count = Gaps.Count(item.Prompt);
        var html = Gaps.Replace(Markdown.ToHtml(item.Prompt), answers =>
        {
            var name = GapName(gaps.Count);
            var isWritten = item.Words.IsEmpty;
            var right = answers.Select(answer => isWritten ? answer : Choice(item.Words.IndexOf(answer))).ToList();
            var mapping = Mapping(right.Select(answer => (answer, 1m / count)));
            gaps.Add(Declaration(name, "single", isWritten ? "string" : "identifier", [right[0]], mapping));
            var entry = isWritten ? Element("text-entry-interaction") : InlineChoice(item.Words);
            entry.SetAttributeValue("response-identifier", name);
            return entry.ToString(SaveOptions.DisableFormatting);
        });
        return new QtiInteraction(
            gaps, [QtiHtml.ToElement(html)], [Sum([.. Enumerable.Range(0, count).Select(GapName)])]);
    }

    private static XElement InlineChoice(ImmutableArray<string> words) => Element(
        "inline-choice-interaction", words.Select((word, index) => Named("inline-choice", Choice(index), word)));

    private static string GapName(int index) => string.Create(CultureInfo.InvariantCulture, $"{Response}-{index + 1}");

    private static string Partner(int index) => string.Create(CultureInfo.InvariantCulture, $"partner-{index + 1}");

    private static IEnumerable<string> Right(Item item) =>
        item.Parts.Index().Where(part => part.Item.IsRight).Select(part => Choice(part.Index));

    private static IEnumerable<XElement> PromptWith(Item item, XElement interaction) =>
        [QtiHtml.Block(item.Prompt), interaction];

    private static XElement Interaction(string name, params object[] content) =>
        Element($"{name}-interaction", new XAttribute("response-identifier", Response), content);

    private static XElement Options(Item item, int max) => Interaction(
        "choice",
        new XAttribute("shuffle", !item.KeepsOrder),
        new XAttribute("max-choices", max),
        Choices(item));

    private static IEnumerable<XElement> Choices(Item item) =>
        item.Parts.Select((part, index) => Named("simple-choice", Choice(index), QtiHtml.Block(part.Text)));

    private static XElement Associable(string name, string text, int max) => Named(
        "simple-associable-choice", name, new XAttribute("match-max", max), QtiHtml.Block(text));

    private static XElement Declare(
        string cardinality, string type, IEnumerable<string> right, XElement? mapping = null) =>
        Declaration(Response, cardinality, type, right, mapping);

    private static XElement Declaration(
        string name, string cardinality, string type, IEnumerable<string> right, XElement? mapping)
    {
        var values = right.Select(value => Element("value", value)).ToList();
        return Named(
            "response-declaration",
            name,
            new XAttribute("cardinality", cardinality),
            new XAttribute("base-type", type),
            values.Count > 0 ? Element("correct-response", values) : null,
            mapping);
    }

    private static XElement Mapping(IEnumerable<(string Key, decimal Worth)> entries) => Element(
        "mapping",
        new XAttribute("default-value", 0),
        new XAttribute("lower-bound", 0),
        entries.Select(entry => Element(
            "map-entry",
            new XAttribute("map-key", entry.Key),
            new XAttribute("mapped-value", Math.Round(entry.Worth, 10)))));

    private static XElement Sum(params IEnumerable<string> responses) => Named(
        "set-outcome-value", Score, Element("sum", responses.Select(name => Named("map-response", name))));

    private static XElement WhenRight(XElement condition) => Element(
        "response-condition",
        Element("response-if", condition, Named("set-outcome-value", Score, Value("float", 1))),
        Element("response-else", Named("set-outcome-value", Score, Value("float", 0))));
}
