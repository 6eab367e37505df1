using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Anki;

/// <summary>Reads multiple-choice add-on notes, which have a field per option and an answer key.</summary>
internal static partial class AnkiChoice
{
    private const string Question = "Question";
    private const string Title = "Title";
    private const string QuestionType = "QType";
    private const int MaxOptions = 26;

    /// <summary>Returns a note type's field names, which text exports omit, or none if unknown.</summary>
    public static ImmutableArray<string> GetNames(string type) => type.StartsWith("AllInOne", StringComparison.Ordinal)
        ? [Question, Title, QuestionType, "Q_1", "Q_2", "Q_3", "Q_4", "Q_5", "Answers", "Sources", "Extra 1"]
        : [];

    /// <summary>Returns the question with its options, or null if the note isn't a choice question.</summary>
    /// <param name="item">The question as parsed so far.</param>
    /// <param name="fields">The fields as HTML, with their names.</param>
    /// <param name="read">Turns HTML into Markdown.</param>
    public static Item? Read(Item item, IEnumerable<(string Name, string Html)> fields, Func<string, string> read)
    {
        var all = fields.ToList();
        var options = all.FindAll(field => OptionRegex().IsMatch(field.Name));
        var question = all.Find(field => HasName(field, Question));
        var key = all.Find(field => KeyRegex().IsMatch(field.Name));
        if (options.Count is < 2 or > MaxOptions || question.Html is null || key.Html is null)
        {
            return null;
        }

        var right = ParseCorrect(Markdown.WithoutTags(key.Html), options);
        if (right.Count == 0)
        {
            return null;
        }

        var title = all.Find(field => HasName(field, Title));
        var questionType = all.Find(field => HasName(field, QuestionType));
        var others = all.Except([question, key, title, questionType, .. options]).Select(field => read(field.Html));
        var parts = options.Select((option, index) => new ItemPart(read(option.Html), right.Contains(index)));

        // The add-on "Multiple Choice for Anki" has 2 for a single choice.
        var isSingleChoice = right.Count == 1 && Markdown.WithoutTags(questionType.Html ?? "2") == "2";
        return item with
        {
            Kind = isSingleChoice ? ItemKind.SingleChoice : ItemKind.MultipleChoice,
            Title = Markdown.WithoutTags(title.Html ?? ""),
            Prompt = read(question.Html),
            Parts = [.. parts.Where(part => part.Text.Length > 0)],
            Explanation = string.Join("\n\n", others.Where(text => text.Length > 0)),
        };
    }

    private static bool HasName((string Name, string Html) field, string name) =>
        field.Name.Split(' ')[0].Equals(name, StringComparison.OrdinalIgnoreCase);

    // Accepts "1 0 1", "A, C", "1, 3", or an option's text. Empty if unrecognized or ambiguous.
    private static HashSet<int> ParseCorrect(string key, List<(string Name, string Html)> options)
    {
        var symbols = key.Where(symbol => !char.IsWhiteSpace(symbol) && symbol is not (',' or ';')).ToList();
        var isBitMask = symbols.Count > 1 && symbols.TrueForAll(symbol => symbol is '0' or '1');
        if (isBitMask)
        {
            return [.. symbols.Index().Where(symbol => symbol.Item == '1').Select(symbol => symbol.Index)];
        }

        var indexes = FindOptions(symbols, options);
        var indexByText = key.Length == 0 ? -1 : options.FindIndex(option => Markdown.WithoutTags(option.Html) == key);
        if (indexByText < 0)
        {
            return indexes;
        }

        var isUnambiguous = indexes.Count == 0 || indexes.SetEquals([indexByText]);
        return isUnambiguous ? [indexByText] : [];
    }

    // A symbol is either the last character of a field's name or the letter of an option's position.
    private static HashSet<int> FindOptions(List<char> symbols, List<(string Name, string Html)> options)
    {
        var byFieldName = symbols.Select(symbol => options.FindIndex(option => option.Name[^1] == symbol)).ToHashSet();
        if (!byFieldName.Contains(-1))
        {
            return byFieldName;
        }

        var byLetter = symbols.Select(symbol => symbol - 'A').ToHashSet();
        return byLetter.All(index => index >= 0 && index < options.Count) ? byLetter : [];
    }

    [GeneratedRegex(
        "^((q|option|choice)[ _-]?[1-9a-h]|[a-h])$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
            | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex OptionRegex();

    [GeneratedRegex(
        "^((correct|right)[ _-]?)?answers?$|^correct$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
            | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex KeyRegex();
}
