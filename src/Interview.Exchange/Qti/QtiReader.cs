using System.Collections.Immutable;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Markup;
using Interview.Exchange.Unused;
using static Interview.Exchange.Qti.QtiNames;

namespace Interview.Exchange.Qti;

/// <summary>Reads an item.</summary>
/// <param name="root">The item, with the names of QTI 3.</param>
/// <param name="keep">Imports the image at a URL, as in <see cref="ForeignHtml"/>.</param>
internal sealed class QtiReader(XElement root, ImportCollector collector, Func<string, string?> keep)
{
    private static readonly ImmutableArray<string> SupportedInteractions =
    [
        "qti-choice-interaction", "qti-order-interaction", "qti-match-interaction", "qti-extended-text-interaction",
        "qti-text-entry-interaction", "qti-inline-choice-interaction",
    ];

    private readonly int _line = SafeXml.LineOf(root);
    private readonly string _title = root.Attribute("title")?.Value.Trim() ?? "";
    private readonly QtiAnswers _answers = new(root);
    private readonly ILookup<string, XElement> _feedback =
        All(root, "modal-feedback").ToLookup(GetName, StringComparer.Ordinal);

    /// <summary>Imports the question, or reports why it was skipped.</summary>
    public void Read(ImmutableArray<string> tags)
    {
        if (root.Name != QtiNames.Item + "qti-assessment-item" || Find(root, "item-body") is not { } body)
        {
            throw new UnreadableException("This isn't a QTI 2 or 3 item, or a QTI 1.2 quiz.", _line);
        }

        collector.Take(_line, _title, ReadItem, ListSource(body));

        Item ReadItem()
        {
            var interactions = body.Descendants()
                .Where(each => each.Name.LocalName.EndsWith("-interaction", StringComparison.Ordinal))
                .ToList();
            var item = new Item
            {
                Kind = "",
                Line = _line,
                Id = root.Attribute("identifier")?.Value.Replace('.', '/') ?? "",
                Title = _title,
                Tags = [.. tags, .. Label.ForSettings(GetShuffle(body))],
                Explanation = GetFeedback(Explanation),
                Prompt = ReadPrompt(body),
            };
            var question = WithAnswers(item, interactions) ?? throw new UnreadableException(Reason(interactions));
            NoteLosses(body, question);
            if (interactions.Exists(_answers.HasPartialCredit))
            {
                Warn("An answer with partial credit counts as wrong here.");
            }

            return question;
        }
    }

    private IEnumerable<SourceText> ListSource(XElement body) =>
        from block in body.Elements().Concat(All(root, "modal-feedback"))
        let source = SourceSyntax.FromHtml(SafeXml.LineOf(block), block.ToString(SaveOptions.DisableFormatting))
        where source.Text.Length > 0
        select source;

    // A single option can be fixed in place, too.
    private static string? GetShuffle(XElement body)
    {
        var hasFixedOption = All(body, "simple-choice").Any(choice => choice.Attribute("fixed")?.Value == "true");
        return hasFixedOption ? "false" : Find(body, "choice-interaction")?.Attribute("shuffle")?.Value;
    }

    private static string Reason(List<XElement> interactions)
    {
        if (interactions.Count == 0)
        {
            return "It has no question text.";
        }

        var unknown = interactions.Find(
            each => !SupportedInteractions.Contains(each.Name.LocalName, StringComparer.Ordinal));
        if (unknown is not null)
        {
            return $"The bank doesn't support {unknown.Name.LocalName}.";
        }

        return $"It has {interactions.Count} questions in one. Split them into separate items.";
    }

    private string ReadPrompt(XElement body) => string.Join(
        "\n\n", new[] { ReadText(body), ReadText(Find(body, "prompt")) }.Where(text => text.Length > 0));

    private string ReadText(XElement? element) => QtiHtml.ToMarkdown(element, Warn, keep);

    // Line numbers restart in each file of a package, so the warning names the question.
    private void Warn(string what) => collector.Note(_line, $"\"{_title}\": {what}");

    // Only per-option feedback can be imported. Other feedback depends on rules.
    private void NoteLosses(XElement body, Item item)
    {
        var choices = All(body, "simple-choice").Select(GetName).Append(Explanation).ToHashSet(StringComparer.Ordinal);
        if (_feedback.Any(feedback => !choices.Contains(feedback.Key)) || body.Descendants().Any(IsLooseFeedback))
        {
            Warn("Feedback that isn't tied to an option was skipped.");
        }

        if (item.Kind != ItemKind.Open && body.Descendants().Any(QtiHtml.IsForScorers))
        {
            Warn("The information for graders was skipped.");
        }
    }

    private static bool IsLooseFeedback(XElement part) =>
        QtiHtml.IsFeedback(part) && !part.Ancestors(QtiNames.Item + "qti-simple-choice").Any();

    private static bool IsGap(XElement interaction) =>
        interaction.Name.LocalName is "qti-text-entry-interaction" or "qti-inline-choice-interaction";

    private Item ReadOpen(Item item)
    {
        var points = root.Descendants().Where(QtiHtml.IsForScorers).Select(ReadText);
        return item with { Kind = ItemKind.Open, Explanation = Sections.WithRubric(item.Explanation, points) };
    }

    private Item? WithAnswers(Item item, List<XElement> interactions)
    {
        var isNumber = interactions is [var only] && _answers.IsNumber(only);
        var areAllGaps = interactions.Count > 0 && interactions.TrueForAll(IsGap);
        return interactions switch
        {
            [{ Name.LocalName: "qti-choice-interaction" } choice] => ReadChoice(item, choice),
            [{ Name.LocalName: "qti-order-interaction" } order] => ReadOrder(item, order),
            [{ Name.LocalName: "qti-match-interaction" } match] => ReadMatch(item, match),
            [{ Name.LocalName: "qti-extended-text-interaction" }] => ReadOpen(item),
            [{ Name.LocalName: "qti-text-entry-interaction" } entry] when isNumber => ReadNumber(item, entry),
            _ when areAllGaps => ReadCloze(item),
            _ => null,
        };
    }

    private Item ReadChoice(Item item, XElement choice)
    {
        var right = _answers.RequireAnswers(choice).ToHashSet(StringComparer.Ordinal);
        var parts = All(choice, "simple-choice").Select(option => new ItemPart(
            ReadText(option), right.Contains(GetName(option)), ReadOptionFeedback(option)));
        return item with
        {
            Kind = _answers.IsSingle(choice) ? ItemKind.SingleChoice : ItemKind.MultipleChoice,
            Parts = [.. parts],
        };
    }

    private string ReadOptionFeedback(XElement option)
    {
        var texts = option.Descendants().Where(QtiHtml.IsFeedback).Select(ReadText)
            .Append(GetFeedback(GetName(option)));
        return string.Join("\n\n", texts.Where(text => text.Length > 0));
    }

    private Item ReadOrder(Item item, XElement order)
    {
        var texts = ByIdentifier(All(order, "simple-choice"), ReadText);
        return item with
        {
            Kind = ItemKind.Order,
            Parts =
                [.. _answers.RequireAnswers(order).Where(texts.ContainsKey).Select(name => new ItemPart(texts[name]))],
        };
    }

    private Item ReadMatch(Item item, XElement match)
    {
        var sets = All(match, "simple-match-set").ToList();
        if (sets.Count != 2)
        {
            throw new UnreadableException("A match needs two sets of choices.", SafeXml.LineOf(match));
        }

        var rows = Choices(sets[0]);
        var partners = Choices(sets[1]);
        var right =
            from pair in _answers.RequireAnswers(match)
            let names = pair.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            where names.Length == 2
            select rows.ContainsKey(names[0]) ? (names[0], names[1]) : (names[1], names[0]);
        return item with { Kind = ItemKind.Match, Parts = Pairs.Of(rows, partners, right, Warn) };

        Dictionary<string, ItemPart> Choices(XElement set) =>
            ByIdentifier(All(set, "simple-associable-choice"), choice => new ItemPart(ReadText(choice)));
    }

    private Item ReadNumber(Item item, XElement entry)
    {
        var (right, below, above) = _answers.ReadTolerance(entry, _answers.RequireAnswers(entry)[0]);
        if (below != above)
        {
            Warn("Its tolerance was smaller on one side. Now the larger one applies to both.");
        }

        // If the number goes in the middle of a sentence, an ellipsis marks its place.
        var shown = QtiHtml.ToMarkdown(Find(root, "item-body"), Warn, keep, _ => "…");
        return item with
        {
            Kind = ItemKind.Numeric,
            Prompt = shown.EndsWith('…') ? item.Prompt : shown,
            Tolerance = Math.Max(below, above),
            Parts = [new ItemPart(BankItem.FormatNumber(right))],
        };
    }

    private Item ReadCloze(Item item)
    {
        var words = new SortedSet<string>(StringComparer.OrdinalIgnoreCase);
        var prompt = QtiHtml.ToMarkdown(Find(root, "item-body"), Warn, keep, gap =>
        {
            if (_answers.IsNumber(gap) && HasTolerance(gap))
            {
                Warn("The tolerance of a number in a gap was skipped: numbers must match exactly.");
            }

            var choices = ByIdentifier(All(gap, "inline-choice"), choice => choice.Value.Trim());
            words.UnionWith(choices.Values);
            return Gaps.Format(_answers.GetGapAnswers(gap).Select(answer => choices.GetValueOrDefault(answer, answer)));
        });
        return item with { Kind = ItemKind.Cloze, Prompt = prompt, Words = [.. words] };
    }

    private bool HasTolerance(XElement gap)
    {
        var tolerance = _answers.ReadTolerance(gap, _answers.RequireAnswers(gap)[0]);
        return tolerance.Below != 0 || tolerance.Above != 0;
    }

    private Dictionary<string, T> ByIdentifier<T>(IEnumerable<XElement> elements, Func<XElement, T> text)
    {
        var texts = new Dictionary<string, T>(StringComparer.Ordinal);
        foreach (var element in elements)
        {
            if (!texts.TryAdd(GetName(element), text(element)))
            {
                throw new UnreadableException($"The identifier \"{GetName(element)}\" appears twice.", _line);
            }
        }

        return texts;
    }

    private string GetFeedback(string identifier) => ReadText(_feedback[identifier].FirstOrDefault());
}
