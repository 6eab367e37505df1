using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Anki;

/// <summary>An Anki note: the content from which cards are generated.</summary>
/// <param name="Fields">The fields as HTML.</param>
/// <param name="Names">The field names.</param>
/// <param name="Tags">The tags, which contain no spaces.</param>
/// <param name="IsCloze">Whether the cards hide the text between <c>{{c1::</c> and <c>}}</c>.</param>
internal sealed partial record AnkiNote(
    ImmutableArray<string> Fields, ImmutableArray<string> Names, ImmutableArray<string> Tags, bool IsCloze = false)
{
    private const string PickOne = "Pick one.";
    private const string PickSeveral = "Pick all that are right.";
    private const string Right = "Right.";
    private const string Wrong = "Wrong.";

    // The positions of the fields in OwnNames.
    private const int QuestionField = 0;
    private const int TaskField = 1;
    private const int OptionsField = 2;
    private const int AnswerField = 3;
    private const int ExplanationField = 4;
    private const int TitleField = 5;
    private const int IdField = 6;

    /// <summary>The fields of our notes; the first is what Anki lists.</summary>
    public static ImmutableArray<string> OwnNames { get; } =
        ["Question", "Task", "Options", "Answer", "Explanation", "Title", "Id"];

    /// <summary>Whether the note had audio, which questions don't support.</summary>
    public bool HasSound { get; init; }

    /// <summary>Which fields its cards show; null if that isn't known.</summary>
    public AnkiCards? Cards { get; init; }

    /// <summary>A stable ID for the question, so that a later import updates the note.</summary>
    public string Guid
    {
        get
        {
            var idOrPrompt = Fields[^1].Length > 0 ? Fields[^1] : Fields[QuestionField];
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(idOrPrompt)))[..20];
        }
    }

    private bool IsOwn => Fields.Length == OwnNames.Length && Names.SequenceEqual(OwnNames, StringComparer.Ordinal);

    /// <summary>A question as a note.</summary>
    public static AnkiNote Of(Item item)
    {
        var task = item.Kind switch
        {
            ItemKind.SingleChoice => PickOne,
            ItemKind.MultipleChoice => PickSeveral,
            _ => "",
        };
        return new AnkiNote(
            [
                Html(item.Prompt),
                task,
                FormatList(item, item.Parts.Select(part => Html(part.Text))),
                FormatList(item, item.Parts.Select(part =>
                    $"<b>{(part.IsRight ? Right : Wrong)}</b> {Html(part.Feedback)}")),
                Html(item.Explanation),
                WebUtility.HtmlEncode(item.Title),
                WebUtility.HtmlEncode(item.Id),
            ],
            OwnNames,
            [.. item.Tags.Select(tag => BlankRegex().Replace(tag, "_"))]);

        string Html(string markdown) => PictureLinks.Replace(Markdown.ToHtml(markdown), address =>
            item.Pictures.ContainsKey(address) ? AnkiPackage.GetName(address) : address);
    }

    /// <summary>Parses a note's space-separated tags.</summary>
    public static ImmutableArray<string> ParseTags(string tags) =>
        [.. tags.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(tag => tag.Replace('_', ' '))];

    /// <summary>The display name: the text of the first nonempty field.</summary>
    public string Name => Fields
        .Select(text => Markdown.WithoutTags(AnkiCloze.MaskDeletions(text)))
        .FirstOrDefault(words => words.Length > 0, "");

    /// <summary>Adds the note as a question, or as one for each card of a cloze note.</summary>
    /// <param name="collector">Takes the questions.</param>
    /// <param name="position">The note's one-based position in the deck.</param>
    /// <param name="keep">Imports the image at a URL, as in <see cref="ForeignHtml"/>.</param>
    public void AddTo(ImportCollector collector, int position, Func<string, string?> keep)
    {
        var cards = IsCloze ? AnkiCloze.ListCards(GetSides(_ => { }).Front) : [];
        foreach (var card in cards.DefaultIfEmpty(""))
        {
            // Every card has the whole note, so its text is accounted for once.
            var source = card == cards.FirstOrDefault("") ? ListSource(position) : [];
            collector.Take(
                position, Name, () => ToItem(position, what => collector.Note(position, what), keep, card), source);
        }
    }

    /// <summary>Lists the fields that have text.</summary>
    public IEnumerable<SourceText> ListSource(int position)
    {
        var fields =
            Fields.Select(field => SourceSyntax.FromHtml(position, field)).Where(field => field.Text.Length > 0);

        // Our own notes also have an ID and instructions, which aren't part of the question.
        return IsOwn ? fields.Select(field => field with { Content = "" }) : fields;
    }

    /// <summary>Converts one card to a question.</summary>
    public Item ToItem(int position, Action<string> lose, Func<string, string?>? keep = null, string card = "1")
    {
        var item = new Item { Kind = ItemKind.Open, Line = position, Tags = Tags };
        if (!IsOwn)
        {
            return ReadForeignNote(item, card, lose, keep);
        }

        return item with
        {
            Kind = Fields[TaskField] switch
            {
                PickOne => ItemKind.SingleChoice,
                PickSeveral => ItemKind.MultipleChoice,
                _ => ItemKind.Open,
            },
            Prompt = Markdown.FromHtml(Fields[QuestionField], lose, keep),
            Parts = [.. ParseEntries(Fields[OptionsField])
                .Zip(ParseEntries(Fields[AnswerField]), (text, answer) => ParseOption(text, answer, keep))],
            Explanation = Markdown.FromHtml(Fields[ExplanationField], lose: null, keep),
            Title = WebUtility.HtmlDecode(Fields[TitleField]),
            Id = WebUtility.HtmlDecode(Fields[IdField]),
        };
    }

    private (string Front, IEnumerable<string> Back) GetSides(Action<string> lose)
    {
        if (Cards is null || Names.Length != Fields.Length)
        {
            return (Fields[0], Fields.Skip(1));
        }

        return Cards.Sides(Names.Zip(Fields), lose);
    }

    private Item ReadForeignNote(Item item, string card, Action<string> lose, Func<string, string?>? keep)
    {
        if (!IsCloze && AnkiChoice.Read(item, Names.Zip(Fields), Text) is { } choice)
        {
            return choice;
        }

        var (front, back) = GetSides(lose);
        var rest = string.Join("\n\n", back.Select(Text).Where(text => text.Length > 0));
        if (!IsCloze)
        {
            return item with { Prompt = Text(front), Explanation = Sections.Join((Sections.ModelAnswer, rest)) };
        }

        var (prompt, answer) = AnkiCloze.Read(front, card, lose);
        return item with
        {
            Kind = answer is null ? ItemKind.Cloze : ItemKind.Open,
            Prompt = Text(prompt),
            Explanation = Sections.Join((Sections.ModelAnswer, Text(answer ?? "")), (Sections.Why, rest)),
        };

        string Text(string field) => Markdown.FromHtml(field, lose, keep);
    }

    private static string FormatList(Item item, IEnumerable<string> entries)
    {
        var list = string.Concat(entries.Select(entry => $"<li>{entry}</li>"));
        var start = item.KeepsOrder ? "<ol type=\"A\">" : "<ol>";
        return list.Length > 0 ? $"{start}{list}</ol>" : "";
    }

    private static IEnumerable<string> ParseEntries(string list) =>
        new HtmlParser().ParseDocument(list).Body!.FirstElementChild?.Children.Select(entry => entry.InnerHtml) ?? [];

    private static ItemPart ParseOption(string text, string answer, Func<string, string?>? keep)
    {
        const string End = "</b>";
        var isRight = answer.StartsWith($"<b>{Right}{End}", StringComparison.Ordinal);
        var feedback = answer[(answer.IndexOf(End, StringComparison.Ordinal) + End.Length)..];
        return new ItemPart(
            Markdown.FromHtml(text, lose: null, keep), isRight, Markdown.FromHtml(feedback, lose: null, keep));
    }

    [GeneratedRegex(@"\s+", RegexOptions.NonBacktracking)]
    private static partial Regex BlankRegex();
}
