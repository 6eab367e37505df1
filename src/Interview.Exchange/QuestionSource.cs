using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.OwnMarkdown;
using Interview.Questions;
using Interview.Questions.Reading;

namespace Interview.Exchange;

/// <summary>Edits the text of a question file.</summary>
public static partial class QuestionSource
{
    private const string PlaceholderId = "own/question";

    /// <summary>Matches the heading of any section below the prompt.</summary>
    [GeneratedRegex(
        "^## (Why|Model answer|Rubric|Follow-ups|Red flags|Hints|Where the common answer errs)$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    public static partial Regex SectionHeading { get; }

    /// <summary>Sets a front matter value. A null or empty value removes the key.</summary>
    public static string SetField(string source, string key, string? value)
    {
        var (keys, body) = FrontMatter.Split(source);
        if (keys is null)
        {
            return source;
        }

        keys.Set(key, value ?? "");
        return $"{keys}{body}";
    }

    /// <summary>Lists the question's own kind, then those that it can become without inventing anything.</summary>
    public static ImmutableArray<string> ListKinds(string source)
    {
        if (Parse(source) is not { } question)
        {
            return [GetField(source, "kind")];
        }

        var item = BankItem.FromQuestion(question);
        var otherKinds = KindConverter.Kinds
            .Where(kind => kind != item.Kind && Parse(Convert(question, item, kind)) is not null);
        return [item.Kind, .. otherKinds];
    }

    /// <summary>Rewrites the question as one of <see cref="ListKinds"/>. Any other kind changes nothing.</summary>
    public static string ChangeKind(string source, string kind)
    {
        if (Parse(source) is not { } question || question.Kind == kind)
        {
            return source;
        }

        var changed = Parse(Convert(question, BankItem.FromQuestion(question), kind));
        return changed is null ? source : SetField(changed.Source, "id", GetField(source, "id"));
    }

    /// <summary>Returns the text below the front matter, without any empty sections.</summary>
    public static string GetBody(string source)
    {
        var body = FrontMatter.Split(source).Body;
        return SectionHeading.Replace(body, heading =>
        {
            var end = heading.NextMatch() is { Success: true } next ? next.Index : body.Length;
            return body.AsSpan((heading.Index + heading.Length)..end).IsWhiteSpace() ? "" : heading.Value;
        }).Trim();
    }

    private static string GetField(string source, string key) => FrontMatter.Split(source).Keys?.Get(key) ?? "";

    private static string? Convert(Question question, Item item, string kind)
    {
        if (item.IsVariant || question.Run is not null || KindConverter.Convert(item, kind) is not { } converted)
        {
            return null;
        }

        var text = BankText.Write(converted, PlaceholderId, new ImportDefaults());
        var hints = Sections.List(question.Hints.Select(hint => Markdown.FromHtml(hint.Html)));
        return hints.Length == 0 ? text : $"{text}\n## Hints\n\n{hints}\n";
    }

    private static Question? Parse(string? source)
    {
        if (source is null)
        {
            return null;
        }

        var file = BankFile.FromText("", SetField(source, "id", PlaceholderId));
        return QuestionReader.Read(PlaceholderId, file, Registers.None).Question;
    }
}
