using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Interview.Questions.Families;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Rendering;
using Interview.Questions.Runs;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Reads a question file.</summary>
internal static class QuestionReader
{
    public const string Points = "points";
    public const string Minutes = "minutes";
    public const string TeamTopic = "team-topic";
    public const string KeepOrder = "keep-order";
    public const double MinPoints = 0.01;
    public const double MaxPoints = 1000;
    public const int MaxMinutes = 120;

    private const string Background = "background";

    private static readonly ImmutableArray<string> CommonKeys =
    [
        "id", "title", "kind", "topic", "level", "tags", "sources", "scenario", "check", Background,
        RunReader.Key, FamilyReader.Vary, FamilyReader.Where, Points, Minutes, TeamTopic,
    ];

    /// <summary>Parses a question file. The result has no question if the file has errors.</summary>
    /// <param name="id">The ID derived from the file's path.</param>
    /// <param name="registers">The topics and sources.</param>
    public static ReadQuestion Read(string id, BankFile file, Registers registers)
    {
        if (MarkdownFile.Read(file, MarkdownBody.WithinPage) is not { } markdown)
        {
            return ReadQuestion.Nothing(id, file);
        }

        if (markdown.FrontMatter.Entries.Any(entry => entry.Key == FamilyReader.Vary)
            && ReadKind(markdown) is not CodeKind)
        {
            return FamilyFile.Read(id, file, markdown.FrontMatter, variant => ReadSingle(id, variant, registers));
        }

        return ReadSingle(id, file, markdown, registers);
    }

    /// <summary>Parses a file that may be outside the bank, so its ID is the one that it declares.</summary>
    public static ReadQuestion ReadWithDeclaredId(BankFile file, Registers registers)
    {
        if (MarkdownFile.Read(file, MarkdownBody.WithinPage) is not { } markdown)
        {
            return ReadQuestion.Nothing(id: "", file);
        }

        if (markdown.FrontMatter.Entries.FirstOrDefault(entry => entry.Key == "id")?.Value is not YamlText id)
        {
            file.Faults.Add(markdown.FrontMatter.Line, "The key \"id\" is missing.", "Add id: module/name.");
            return ReadQuestion.Nothing(id: "", file);
        }

        return Read(id.Value, file, QuestionIds.IsReserved(id.Value) ? registers.WithoutMisconceptions() : registers);
    }

    private static ReadQuestion ReadSingle(string id, BankFile file, Registers registers) =>
        MarkdownFile.Read(file, MarkdownBody.WithinPage) is { } markdown
            ? ReadSingle(id, file, markdown, registers)
            : ReadQuestion.Nothing(id, file);

    private static ReadQuestion ReadSingle(string id, BankFile file, MarkdownFile markdown, Registers registers)
    {
        var kind = ReadKind(markdown);
        var keys = kind is null ? CommonKeys.AddRange(QuestionKinds.AllKeys) : CommonKeys.AddRange(kind.Keys);
        var fields = new Fields(markdown.FrontMatter, file.Faults, keys);
        var declared = fields.Text("id");
        CheckName(id, declared, fields.LineOf("id"), file.Faults);
        if (kind is null && fields.Text("kind") is { Length: > 0 } unknown)
        {
            file.Faults.Add(
                fields.LineOf("kind"), $"The kind \"{unknown}\" is unknown.", $"Kinds are {QuestionKinds.Names}.");
        }

        var misconceptions = new List<string>();
        var question = Question(id, file, fields, markdown.Body, kind, registers, misconceptions);
        return new ReadQuestion(
            id,
            file,
            declared,
            fields.LineOf("id"),
            fields.LineOf("scenario"),
            file.Faults.IsEmpty ? question : null,
            [.. markdown.Body.Links],
            [.. misconceptions]);
    }

    private static IQuestionKind? ReadKind(MarkdownFile markdown) => QuestionKinds.Find(
        (markdown.FrontMatter.Entries.FirstOrDefault(entry => entry.Key == "kind")?.Value as YamlText)?.Value);

    private static Question? Question(
        string id,
        BankFile file,
        Fields fields,
        MarkdownBody body,
        IQuestionKind? kind,
        Registers registers,
        List<string> misconceptions)
    {
        var parts = BodyParts.Split(body, kind, file.Faults);
        var question = new QuestionFile
        {
            Fields = fields,
            Faults = file.Faults,
            Body = body,
            Prompt = parts.Prompt,
            Sections = parts.Own,
            BodyLine = parts.FirstLine,
            Registers = registers,
            Misconceptions = misconceptions,
            Head = question => ReadHead(id, file.Text, question, parts, registers),
        };

        // If the kind is unknown, still parse the common fields to report their errors.
        if (kind is null)
        {
            _ = question.Head(question);
        }

        return kind?.Read(question);
    }

    private static QuestionHead ReadHead(
        string id, string text, QuestionFile file, BodyParts parts, Registers registers)
    {
        var fields = file.Fields;
        var faults = file.Faults;
        if (parts.Prompt.Count == 0)
        {
            faults.Add(parts.FirstLine, "The prompt is missing.", "Write the question below the front matter.");
        }

        return new QuestionHead(
            id,
            fields.Text("title"),
            registers.Topic(fields.Text("topic"), fields.LineOf("topic"), faults),
            fields.Integer("level", 1, 5),
            [.. fields.Texts("tags").Select(tag => tag.Value)],
            registers.ReadCitations(fields, faults),
            fields.OptionalText("scenario"),
            CheckReader.Read(fields, faults),
            file.Body.Render(parts.Prompt),
            file.Body.Render(parts.Why),
            parts.CommonAnswer.Count > 0 ? file.Body.Render(parts.CommonAnswer) : null,
            text,
            ComputeHash(text))
        {
            Hints = HintsReader.Read(parts.Hints, file.Body, faults),
            IsBackground = fields.IsTrue(Background),
            Run = RunReader.Read(fields, file.OptionRuns, faults),
            Points = fields.Has(Points) ? fields.ParseNumber(Points, fields.Text(Points), MinPoints, MaxPoints) : null,
            SuggestedMinutes = fields.Has(Minutes) ? fields.Integer(Minutes, 1, MaxMinutes) : null,
            TeamTopic = fields.OptionalText(TeamTopic),
            FollowUps = ReadList(parts.FollowUps, file.Body),
            RedFlags = ReadList(parts.RedFlags, file.Body),
            KeepsOrder = fields.IsTrue(KeepOrder),
        };
    }

    /// <summary>Renders the items of a section's list. A block outside the list counts as one more item.</summary>
    private static ImmutableArray<RichText> ReadList(List<Block> section, MarkdownBody body) =>
    [
        .. section.SelectMany(block => block is ListBlock list ? list.AsEnumerable() : [block])
            .Select(block => body.RenderInline(block is ListItemBlock item ? [.. item] : [block])),
    ];

    /// <summary>The content hash of a file.</summary>
    public static string ComputeHash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static void CheckName(string id, string declared, int line, FaultList faults)
    {
        if (declared.Length > 0 && declared != id)
        {
            faults.Add(line, $"The id is \"{declared}\", the path says \"{id}\".", "Make them match.");
        }

        if (!Slug.IsPath(QuestionIds.IsReserved(id) ? id.Split('/', 2)[1] : id))
        {
            faults.Add(
                line,
                $"The path \"{id}\" is not module/name in lower-case letters, digits and hyphens.",
                "Move or rename the file.");
        }
    }
}

/// <summary>The result of parsing a question file.</summary>
/// <param name="Id">The ID derived from the file's path.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="DeclaredId">The id in its front matter, or null if there is none.</param>
/// <param name="IdLine">The line of that id.</param>
/// <param name="ScenarioLine">The line of its scenario link.</param>
/// <param name="Question">The question, or null if the file has errors.</param>
/// <param name="Links">The links in its texts.</param>
/// <param name="Misconceptions">The misconceptions that the question tests for.</param>
internal sealed record ReadQuestion(
    string Id,
    BankFile File,
    string? DeclaredId,
    int IdLine,
    int ScenarioLine,
    Question? Question,
    ImmutableArray<LinkUse> Links,
    ImmutableArray<string> Misconceptions)
{
    /// <summary>Creates the result for an unreadable file.</summary>
    public static ReadQuestion Nothing(string id, BankFile file) =>
        new(id, file, DeclaredId: null, IdLine: 1, ScenarioLine: 1, Question: null, [], []);
}
