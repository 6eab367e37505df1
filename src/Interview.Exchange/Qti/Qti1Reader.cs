using System.Collections.Immutable;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Markup;
using Interview.Exchange.Unused;
using static Interview.Exchange.Qti.Qti1Quiz;

namespace Interview.Exchange.Qti;

/// <summary>Reads a QTI 1.2 item by its Canvas question type, or else by its response elements.</summary>
/// <param name="root">The item, without namespaces.</param>
/// <param name="passage">The item with the text that this one asks about, or null.</param>
/// <param name="importImage">Imports the image at a URL, as in <see cref="ForeignHtml"/>.</param>
internal sealed partial class Qti1Reader(
    XElement root, XElement? passage, ImportCollector collector, Func<string, string?> importImage)
{
    // These limits bound the work: rules are compared with answers, and shared feedback is repeated for each option.
    private const int MaxElements = 10_000;
    private const int MaxFeedbackLength = 1024 * 1024;

    private readonly int _line = SafeXml.LineOf(root);
    private readonly string _type = Field(root, "question_type");
    private readonly Qti1Rules _rules = new(root);
    private readonly ILookup<string, XElement> _feedback =
        root.Elements("itemfeedback").ToLookup(GetName, StringComparer.Ordinal);

    private readonly HashSet<string> _usedFeedback = [with(StringComparer.Ordinal)];
    private int _feedbackLength;
    private string? _name;

    // Canvas calls each question "Question" until its author renames it.
    private string Title => root.Attribute("title")?.Value.Trim() is { } title && !UntitledRegex().IsMatch(title)
        ? title
        : "";

    private string Name => _name ??= Title.Length > 0 ? Title : Markdown.WithoutTags(Html());

    /// <summary>Imports the question, or reports why it was skipped.</summary>
    public void Read() => collector.Take(_line, Name, ReadItem, ListSource());

    private IEnumerable<SourceText> ListSource()
    {
        // Canvas names each blank, and writes "[name]" where it is in the text.
        var hasBlanks = _type is Qti1Blanks.Typed or Qti1Blanks.Chosen;
        foreach (var text in root.Descendants("mattext").Where(text => !text.HasElements))
        {
            var source = SourceSyntax.FromHtml(SafeXml.LineOf(text), text.Value);
            var isBlankName = hasBlanks && text.Parent?.Parent?.Name.LocalName == "response_lid";
            if (source.Text.Length > 0 && !isBlankName)
            {
                yield return hasBlanks ? source with { Content = BlankRegex().Replace(source.Content, " ") } : source;
            }
        }
    }

    private Item ReadItem()
    {
        var feedbackIds = _rules.Scoring.SelectMany(rule => rule.Feedback).Prepend("correct_fb").Prepend("general_fb");
        var item = new Item { Kind = "", Line = _line, Title = Title, Explanation = JoinFeedback(feedbackIds) };
        var question = WithAnswers(item, [.. root.Elements("presentation").Descendants().Where(Qti1Text.IsResponse)]);
        var hasUnusedFeedback = _feedback.Any(
            feedback => !_usedFeedback.Contains(feedback.Key) && !string.IsNullOrWhiteSpace(feedback.First().Value));
        if (hasUnusedFeedback)
        {
            Warn("Feedback that isn't tied to an option was skipped.");
        }

        var shuffle = root.Descendants("render_choice").Attributes("shuffle").FirstOrDefault()?.Value;
        return question with { Tags = [.. Label.ForSettings(shuffle, Field(root, "points_possible"))] };
    }

    private Item WithAnswers(Item item, List<XElement> responses)
    {
        ThrowIfUnsupported(responses);
        if (root.Descendants("calculated").FirstOrDefault() is { } formula)
        {
            return ReadFormula(item, formula);
        }

        if (_type is Qti1Blanks.Typed or Qti1Blanks.Chosen && responses.TrueForAll(IsPicked))
        {
            return ReadBlanks(item, responses);
        }

        var isMatchType = _type is "matching_question" or "categorization_question";
        if (!isMatchType && responses.Count == 1 && IsPicked(responses[0]))
        {
            return ReadPicked(item, responses[0]);
        }

        if (responses.TrueForAll(response => IsPicked(response) && response.Elements("material").Any()))
        {
            return ReadMatch(item, responses);
        }

        if (responses.Count == 1)
        {
            return ReadWritten(item, responses[0]);
        }

        if (!responses.TrueForAll(IsWritten))
        {
            throw new UnreadableException(
                $"It has {responses.Count} questions in one. Split them into separate items.");
        }

        return ReadCloze(item);
    }

    private void ThrowIfUnsupported(List<XElement> responses)
    {
        if (root.Descendants().Skip(MaxElements).Any())
        {
            throw new UnreadableException("It has too many parts.");
        }

        if (_type == "file_upload_question")
        {
            throw new UnreadableException("It asks for a file to upload.");
        }

        if (_type == "hot_spot_question" || root.Descendants("render_hotspot").Any())
        {
            throw new UnreadableException("It asks for a spot in a picture.");
        }

        if (responses.Count == 0)
        {
            throw new UnreadableException("It's text without a question.");
        }
    }

    private Item ReadWritten(Item item, XElement response)
    {
        if (Qti1Numbers.IsNumber(response))
        {
            var prompt = Text(Html(_ => "…")).TrimEnd('…').TrimEnd();
            return Qti1Numbers.FromRules(item with { Prompt = prompt }, _rules, Warn);
        }

        if (!IsWritten(response))
        {
            throw new UnreadableException($"The bank doesn't support {response.Name}.");
        }

        return IsEssay(response) ? ReadOpen(item) : ReadCloze(item);
    }

    private Item ReadCloze(Item item) => item with { Kind = ItemKind.Cloze, Prompt = Text(Html(ReadGap)) };

    private static bool IsPicked(XElement response) => response.Name == "response_lid";

    private static bool IsWritten(XElement response) => response.Name.LocalName is "response_str" or "response_num";

    private bool IsEssay(XElement response) =>
        _type == "essay_question" || (_type.Length == 0 && _rules.ListScoring(response).IsEmpty);

    // Canvas has no place for a model answer but the feedback.
    private Item ReadOpen(Item item)
    {
        var prompt = Text(Html());
        var solution = JoinFeedback("solution");
        var explanation = solution.Length > 0
            ? Sections.Join((Sections.ModelAnswer, solution), (Sections.Why, item.Explanation))
            : Sections.Join((Sections.ModelAnswer, item.Explanation));
        return item with { Kind = ItemKind.Open, Prompt = prompt, Explanation = explanation };
    }

    private Item ReadFormula(Item item, XElement formula)
    {
        var question = Qti1Numbers.FromFormula(item, formula, Html(), Text);
        Warn("Its numbers varied. Now they stay the same.");
        return question;
    }

    private Item ReadBlanks(Item item, List<XElement> responses)
    {
        var (html, words) = new Qti1Blanks(_rules, Warn).Read(Html(), responses, _type);
        return item with { Kind = ItemKind.Cloze, Prompt = Text(html), Words = [.. words] };
    }

    private string ReadGap(XElement response)
    {
        if (_rules.Scoring.Any(rule => rule.Tests("vargte", "vargt", "varlte", "varlt", "varsubstring").Any()))
        {
            Warn("A gap also accepted similar answers. That isn't supported: words and numbers must match exactly.");
        }

        return Gaps.Format(RequireBestAnswers(response));
    }

    private Item ReadPicked(Item item, XElement response)
    {
        var ends = response.Elements("render_extension").Elements("material")
            .Where(end => !string.IsNullOrWhiteSpace(end.Value))
            .Select(FormatEndLabel);
        var asked = item with { Prompt = Text($"{Html()}<div>{Qti1Text.Html(response)}</div>{string.Concat(ends)}") };
        var options = ReadOptions([response]);
        return response.Attribute("rcardinality")?.Value switch
        {
            "Ordered" => asked with
            {
                Kind = ItemKind.Order,
                Parts = [.. RequireBestAnswers(response).Where(options.ContainsKey).Select(name => options[name])],
            },
            "Multiple" =>
                ReadChoice(asked with { Kind = ItemKind.MultipleChoice }, options, _rules.ListScoring(response)),
            _ => DetectTrueFalse(
                ReadChoice(asked with { Kind = ItemKind.SingleChoice }, options, RequireBestAnswers(response))),
        };
    }

    private static string FormatEndLabel(XElement end)
    {
        var position = end.Attribute("position")?.Value == "bottom" ? "Last" : "First";
        return $"<p>{position}: {Qti1Text.Html(end)}</p>";
    }

    // Canvas also exports the options and matching rows that the author left empty.
    private Item ReadChoice(Item item, Dictionary<string, ItemPart> options, ImmutableArray<string> answers)
    {
        var right = answers.ToHashSet(StringComparer.Ordinal);
        if (!right.Any(options.ContainsKey))
        {
            throw new UnreadableException("It doesn't specify a correct answer.");
        }

        var feedbackNames = _rules.Feedback();
        var parts = new List<ItemPart>();
        foreach (var (name, option) in options)
        {
            var isRight = right.Contains(name);
            if (option.Text.Length == 0 && !isRight)
            {
                continue;
            }

            var feedback = JoinFeedback(feedbackNames[name].Append($"{name}_fb"));
            if (!isRight && feedback.Length == 0)
            {
                feedback = JoinFeedback("general_incorrect_fb");
            }

            parts.Add(new ItemPart(option.Text, isRight, feedback));
        }

        return item with { Parts = [.. parts] };
    }

    private static Item DetectTrueFalse(Item item)
    {
        var texts = item.Parts.Select(part => part.Text.ToUpperInvariant()).Order(StringComparer.Ordinal).ToList();
        return texts is ["FALSE", "TRUE"] ? item with { Kind = ItemKind.TrueFalse } : item;
    }

    private Item ReadMatch(Item item, List<XElement> responses)
    {
        var rows = responses.DistinctBy(GetName, StringComparer.Ordinal).ToDictionary(
            GetName,
            row => new ItemPart(Text(Qti1Text.Html(row)), Feedback: JoinFeedback($"{GetName(row).Split('_')[^1]}_fb")),
            StringComparer.Ordinal);
        var right = responses.SelectMany(row => _rules.ListScoring(row).Select(partner => (GetName(row), partner)));
        return item with
        {
            Kind = ItemKind.Match,
            Prompt = Text(Html()),
            Parts = [.. Pairs.Of(rows, ReadOptions(responses), right, Warn)
                .Where(row => row.Text.Length > 0 || row.Partner.Length > 0)],
        };
    }

    private Dictionary<string, ItemPart> ReadOptions(IEnumerable<XElement> responses) => responses
        .Descendants("response_label")
        .DistinctBy(GetName, StringComparer.Ordinal)
        .ToDictionary(GetName, label => new ItemPart(Text(Qti1Text.Html(label))), StringComparer.Ordinal);

    private ImmutableArray<string> RequireBestAnswers(XElement response)
    {
        var best = _rules.ListBest(response);
        if (_rules.ListScoring(response).Length > best.Length)
        {
            Warn("An answer with partial credit counts as wrong here.");
        }

        if (best.IsEmpty)
        {
            throw new UnreadableException("It doesn't specify a correct answer.");
        }

        return best;
    }

    private string JoinFeedback(params IEnumerable<string> names) => string.Join(
        "\n\n",
        names.Distinct(StringComparer.Ordinal).Select(Feedback).Where(text => text.Length > 0));

    private string Feedback(string name)
    {
        var html = Qti1Text.Html(_feedback[name].FirstOrDefault());
        _usedFeedback.Add(name);
        _feedbackLength += html.Length;
        if (_feedbackLength > MaxFeedbackLength)
        {
            throw new UnreadableException(Markdown.TooLargeMessage);
        }

        return Text(html);
    }

    private string Html(Func<XElement, string>? gap = null)
    {
        var passageHtml = passage is null ? "" : $"<div>{Qti1Text.Html(passage.Element("presentation"))}</div>";
        return passageHtml + Qti1Text.Html(root.Element("presentation"), gap);
    }

    private string Text(string html) => Markdown.FromHtml(html.Trim(), Warn, importImage);

    // Line numbers restart in each file of a package, so the warning names the question.
    private void Warn(string what) => collector.Note(_line, $"{ImportCollector.QuoteName(Name)}: {what}");

    [GeneratedRegex(
        @"^((Unnamed )?Question( [0-9]+)?)?$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex UntitledRegex();

    [GeneratedRegex(@"\[[^\[\]]+\]", RegexOptions.NonBacktracking)]
    private static partial Regex BlankRegex();
}
