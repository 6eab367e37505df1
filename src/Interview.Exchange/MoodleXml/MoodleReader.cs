using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Markup;
using Interview.Exchange.Unused;

namespace Interview.Exchange.MoodleXml;

/// <summary>Reads an element of Moodle XML.</summary>
internal sealed partial class MoodleReader(XElement question, ImportCollector collector)
{
    private readonly int _line = SafeXml.LineOf(question);
    private readonly MoodleFiles _files = new(collector.Album);

    /// <summary>Imports the question, or reports why it was skipped.</summary>
    public void Read()
    {
        var type = question.Attribute("type")?.Value ?? "";
        var title = question.Element("name")?.Element("text")?.Value.Trim() ?? "";
        if (type == "category")
        {
            collector.SkipCategory(_line, question.Element("category")?.Value.Trim() ?? "");
        }
        else if (GetKind(type) is { } kind)
        {
            collector.Take(_line, title, () => ReadItem(kind, title), ListSource());
        }
        else
        {
            collector.Skip(_line, title, $"The bank doesn't support the type \"{type}\".", ListSource());
        }
    }

    private IEnumerable<SourceText> ListSource() => question.Descendants("text")
        .Where(text => !text.HasElements)
        .Select(text => SourceSyntax.FromHtml(SafeXml.LineOf(text), GapTypeRegex().Replace(text.Value, "{")))
        .Where(source => source.Text.Length > 0);

    private Item ReadItem(string kind, string title)
    {
        foreach (var hint in question.Elements("hint").Where(hint => hint.Value.Trim().Length > 0))
        {
            collector.Note(SafeXml.LineOf(hint), "A hint was skipped.");
        }

        var item = WithAnswers(new Item
        {
            Kind = kind,
            Line = _line,
            Id = question.Element("idnumber")?.Value.Trim() ?? "",
            Title = title,
            Prompt = kind == ItemKind.Cloze ? "" : ReadText(question.Element("questiontext")),
            Explanation = ReadText(question.Element("generalfeedback")),
            Tags =
            [
                .. Label.ForSettings(
                    question.Element("shuffleanswers")?.Value, question.Element("defaultgrade")?.Value),
                .. question.Elements("tags").Elements("tag").Select(tag => tag.Value.Trim()),
            ],
        });
        foreach (var file in question.Descendants("file").Where(file => !_files.IsShown(file)))
        {
            collector.Note(SafeXml.LineOf(file), $"The file \"{file.Attribute("name")?.Value}\" was skipped.");
        }

        return item;
    }

    private string? GetKind(string type) => type switch
    {
        "multichoice" when question.Element("single")?.Value.Trim() is "false" or "0" => ItemKind.MultipleChoice,
        "multichoice" => ItemKind.SingleChoice,
        "shortanswer" or "multianswer" or "gapselect" or "ddwtos" => ItemKind.Cloze,
        "match" => ItemKind.Match,
        _ => MoodleWriter.Types.Where(known => known.Value == type).Select(known => known.Key).FirstOrDefault(),
    };

    // A short answer becomes a gap after the text.
    private Item ReadShortAnswer(Item item)
    {
        var answers = ReadAnswers().Select(answer => (answer.Words, answer.Fraction, answer.Feedback)).ToList();
        var right = ShortAnswers.ListCorrect(answers, Warn).Select(Escaping.EscapeWords);
        return item with { Prompt = $"{ReadText(question.Element("questiontext"))}\n\n{Gaps.Format(right)}" };
    }

    private Item ReadCloze(Item item)
    {
        var text = question.Element("questiontext");
        var source = text?.Element("text")?.Value ?? "";
        var (html, words) = question.Attribute("type")!.Value is "gapselect" or "ddwtos"
            ? MissingWords.Read(source, question, Warn)
            : ClozeCode.Read(source, Warn);
        return item with { Prompt = Markdown.FromHtml(html, Warn, _files.CreateImporter(text)), Words = words };
    }

    private Item WithAnswers(Item item) => item.Kind switch
    {
        ItemKind.TrueFalse => item with { Parts = [ReadTruthValue("True", 0), ReadTruthValue("False", 1)] },
        ItemKind.Numeric => ReadNumber(item),
        ItemKind.Cloze when question.Attribute("type")!.Value == "shortanswer" => ReadShortAnswer(item),
        ItemKind.Cloze => ReadCloze(item),
        ItemKind.Match => item with
        {
            Parts = [.. question.Elements("subquestion").Select(pair => new ItemPart(
                ReadText(pair),
                Partner: Markdown.FromHtml(pair.Element("answer")?.Element("text")?.Value ?? "", Warn)))],
        },
        ItemKind.Order =>
            item with { Parts = [.. ReadAnswers().Select(answer => new ItemPart(ReadText(answer.Element)))] },
        ItemKind.Open => item with
        {
            Explanation = Sections.WithRubric(item.Explanation, ReadText(question.Element("graderinfo"))),
        },
        _ => ReadChoice(item),
    };

    // Where the answers are in another language, Moodle takes the first for "true".
    private ItemPart ReadTruthValue(string word, int index)
    {
        var answers = ReadAnswers().ToList();
        var answer = answers.Find(each => each.Words.Equals(word, StringComparison.OrdinalIgnoreCase));
        if (answer is null && answers.ElementAtOrDefault(index) is { } translated
            && translated.Words.ToUpperInvariant() is not ("TRUE" or "FALSE"))
        {
            Warn($"The answer \"{translated.Words}\" was read as \"{word}\", as Moodle does. Check it.");
            answer = translated;
        }

        return new ItemPart(word, answer?.Fraction == 100, answer?.Feedback ?? "");
    }

    private Item ReadChoice(Item item)
    {
        var answers = ReadAnswers().ToList();
        var isSingle = item.Kind == ItemKind.SingleChoice;
        if (isSingle && answers.Exists(answer => answer.Fraction is > 0 and < 100))
        {
            collector.Note(_line, "An option with partial credit counts as wrong here.");
        }

        var parts = answers.Select(answer => new ItemPart(
            ReadText(answer.Element), isSingle ? answer.Fraction == 100 : answer.Fraction > 0, answer.Feedback));
        return item with { Parts = [.. parts] };
    }

    private Item ReadNumber(Item item)
    {
        var answers = ReadAnswers().ToList();
        var catchAllCount = answers.RemoveAll(answer => answer.Words is "" or "*" && answer.Fraction <= 0);
        if (catchAllCount > 0)
        {
            collector.Note(_line, "Feedback for all other numbers was skipped.");
        }

        var right = answers.Find(answer => answer.Fraction == 100)
            ?? throw new UnreadableException("None of its numbers is marked correct.");
        if (answers.Exists(answer => answer != right && answer.Fraction > 0))
        {
            collector.Note(_line, "Another number that earns credit was skipped.");
        }

        var units = question.Elements("units").Elements("unit").ToList();
        if (units.Count > 1)
        {
            collector.Note(SafeXml.LineOf(units[1]), "Only the first unit was kept.");
        }

        var tolerance = right.Element.Element("tolerance");
        return item with
        {
            Unit = units.FirstOrDefault()?.Element("unit_name")?.Value.Trim() ?? "",
            Tolerance = tolerance is null ? 0 : DecimalOrZero(tolerance.Value, tolerance),
            Parts =
            [
                new ItemPart(Value(right), Feedback: right.Feedback),
                .. answers.Where(answer => answer.Fraction <= 0)
                    .Select(answer => new ItemPart(Value(answer), IsRight: false, answer.Feedback)),
            ],
        };

        static string Value(MoodleAnswer answer) => BankItem.FormatNumber(ParseDecimal(answer.Words, answer.Element));
    }

    private IEnumerable<MoodleAnswer> ReadAnswers() =>
        from answer in question.Elements("answer")
        select new MoodleAnswer(
            answer,
            DecimalOrZero(answer.Attribute("fraction")?.Value, answer),
            answer.Element("text")?.Value.Trim() ?? "",
            ReadText(answer.Element("feedback")));

    /// <summary>Converts an element's text to Markdown from its declared format.</summary>
    private string ReadText(XElement? element) =>
        MoodleText.Read(
            element?.Element("text")?.Value ?? "",
            element?.Attribute("format")?.Value,
            Warn,
            _files.CreateImporter(element));

    private void Warn(string what) => collector.Note(_line, what);

    private static decimal DecimalOrZero(string? text, XElement element) =>
        string.IsNullOrWhiteSpace(text) ? 0 : ParseDecimal(text, element);

    private static decimal ParseDecimal(string text, XElement element)
    {
        if (!decimal.TryParse(text.Trim(), NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            throw new UnreadableException($"\"{text.Trim()}\" isn't a number.", SafeXml.LineOf(element));
        }

        return number;
    }

    // The start of an embedded answer, such as {1:SHORTANSWER:.
    [GeneratedRegex(@"\{[0-9]*:[A-Z_]+:", RegexOptions.NonBacktracking)]
    private static partial Regex GapTypeRegex();

    private sealed record MoodleAnswer(XElement Element, decimal Fraction, string Words, string Feedback);
}
