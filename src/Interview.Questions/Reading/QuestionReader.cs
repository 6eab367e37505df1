using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Interview.Questions.Families;
using Interview.Questions.Ideas;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Pictures;
using Interview.Questions.Rendering;
using Interview.Questions.Runs;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Reads a question file.</summary>
public static class QuestionReader
{
    public const string Points = "points";
    public const string Minutes = "minutes";
    public const string TeamTopic = "team-topic";
    public const string KeepOrder = "keep-order";
    public const double MinPoints = 0.01;
    public const double MaxPoints = 1000;
    public const int MaxMinutes = 120;

    private const string Background = "background";
    private const string Retired = "retired";
    private const int MinLevel = 1;
    private const int MaxLevel = 5;

    private static readonly ImmutableArray<string> CommonKeys =
    [
        "id", "title", "kind", "topic", "level", "tags", "sources", "scenario", "check", Background, Retired,
        RunReader.Key, GuideDrawing.Key, FamilyReader.Vary, FamilyReader.Where, Points, Minutes, TeamTopic,
        .. IdeaKeys.Keys,
    ];

    /// <summary>Parses a question file. The result has no question if the file has errors.</summary>
    /// <param name="id">The ID derived from the file's path.</param>
    /// <param name="registers">The topics and sources.</param>
    public static ReadQuestion Read(string id, BankFile file, Registers registers)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return ReadQuestion.Nothing(id, file);
        }

        if (IsFamily(markdown))
        {
            return FamilyFile.Read(id, file, markdown.FrontMatter, variant => ReadVariant(id, variant, registers));
        }

        return ReadSingle(id, file, markdown, registers);
    }

    /// <summary>Parses a file that may be outside the bank, so its ID is the one that it declares.</summary>
    internal static ReadQuestion ReadWithDeclaredId(BankFile file, Registers registers)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return ReadQuestion.Nothing(id: "", file);
        }

        var id = FindText(markdown, "id");
        if (id is null)
        {
            file.Faults.Add(markdown.FrontMatter.Line, "The key \"id\" is missing.", "Add id: subject/name.");
            return ReadQuestion.Nothing(id: "", file);
        }

        // A reserved question explains its own misconceptions, because the registered ones are public.
        if (QuestionIds.IsReserved(id))
        {
            return Read(id, file, registers.WithoutMisconceptions());
        }

        return Read(id, file, registers);
    }

    /// <summary>The content hash of a file.</summary>
    public static string ComputeHash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>Whether the file is a template for several variants of a question.</summary>
    private static bool IsFamily(MarkdownFile markdown)
    {
        var hasVariables = markdown.FrontMatter.Entries.Any(entry => entry.Key == FamilyReader.Vary);
        return hasVariables && FindKind(markdown) is not CodeKind;
    }

    private static IQuestionKind? FindKind(MarkdownFile markdown) => QuestionKinds.Find(FindText(markdown, "kind"));

    /// <summary>Looks up a value in the front matter without reporting any errors.</summary>
    private static string? FindText(MarkdownFile markdown, string key)
    {
        var entry = markdown.FrontMatter.Entries.FirstOrDefault(entry => entry.Key == key);
        return entry?.Value is YamlText text ? text.Value : null;
    }

    /// <summary>Parses a family's file after one variant's values are filled in.</summary>
    private static ReadQuestion ReadVariant(string id, BankFile variant, Registers registers)
    {
        var markdown = MarkdownFile.Read(variant, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return ReadQuestion.Nothing(id, variant);
        }

        return ReadSingle(id, variant, markdown, registers);
    }

    private static ReadQuestion ReadSingle(string id, BankFile file, MarkdownFile markdown, Registers registers)
    {
        var kind = FindKind(markdown);
        var knownKeys = kind is null ? CommonKeys.AddRange(QuestionKinds.AllKeys) : CommonKeys.AddRange(kind.Keys);
        var fields = new Fields(markdown.FrontMatter, file.Faults, knownKeys);
        var declaredId = fields.Text("id");
        CheckId(id, declaredId, fields.LineOf("id"), file.Faults);
        if (kind is null)
        {
            ReportUnknownKind(fields, file.Faults);
        }

        var misconceptions = new List<string>();
        var question = ReadContent(id, file, fields, markdown.Body, kind, registers, misconceptions);
        return new ReadQuestion(
            id,
            file,
            declaredId,
            IdLine: fields.LineOf("id"),
            ScenarioLine: fields.LineOf("scenario"),
            Question: file.Faults.IsEmpty ? question : null,
            Links: [.. markdown.Body.Links],
            Misconceptions: [.. misconceptions]);
    }

    private static void ReportUnknownKind(Fields fields, FaultList faults)
    {
        // Reading the key already reports a missing or empty value.
        var name = fields.Text("kind");
        if (name.Length > 0)
        {
            faults.Add(fields.LineOf("kind"), $"The kind \"{name}\" is unknown.", $"Kinds are {QuestionKinds.Names}.");
        }
    }

    /// <summary>Splits the body into sections, and lets the kind build its question from them.</summary>
    private static Question? ReadContent(
        string id,
        BankFile file,
        Fields fields,
        MarkdownBody body,
        IQuestionKind? kind,
        Registers registers,
        List<string> misconceptions)
    {
        var parts = BodyParts.Split(body, kind, file.Faults);
        var input = new QuestionFile
        {
            Fields = fields,
            Faults = file.Faults,
            Body = body,
            Prompt = parts.Prompt,
            Sections = parts.Own,
            BodyLine = parts.FirstLine,
            Registers = registers,
            Misconceptions = misconceptions,
            Head = questionFile => ReadHead(id, file.Text, questionFile, parts, registers),
        };

        // If the kind is unknown, still parse the common fields to report their errors.
        if (kind is null)
        {
            _ = ReadHead(id, file.Text, input, parts, registers);
            return null;
        }

        return kind.Read(input);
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
            Title: fields.Text("title"),
            Topic: registers.Topic(fields.Text("topic"), fields.LineOf("topic"), faults),
            Level: fields.Integer("level", MinLevel, MaxLevel),
            Tags: [.. fields.Texts("tags").Select(tag => tag.Value)],
            Sources: registers.ReadCitations(fields, faults),
            Scenario: fields.OptionalText("scenario"),
            Check: CheckReader.Read(fields, faults),
            Prompt: file.Body.Render(parts.Prompt),
            Explanation: file.Body.Render(parts.Why),
            CommonAnswer: parts.CommonAnswer.Count > 0 ? file.Body.Render(parts.CommonAnswer) : null,
            Source: text,
            ContentHash: ComputeHash(text))
        {
            Hints = HintsReader.Read(parts.Hints, file.Body, faults),
            IsBackground = fields.IsTrue(Background),
            IsRetired = fields.IsTrue(Retired),
            Run = RunReader.Read(fields, file.OptionRuns, faults),
            Drawing = GuideDrawing.Read(fields, faults),
            IdeaKeys = IdeaKeys.Read(fields, faults),
            Points = fields.Has(Points) ? fields.ParseNumber(Points, fields.Text(Points), MinPoints, MaxPoints) : null,
            SuggestedMinutes = fields.Has(Minutes) ? fields.Integer(Minutes, 1, MaxMinutes) : null,
            TeamTopic = fields.OptionalText(TeamTopic),
            FollowUps = ReadList(parts.FollowUps, file.Body),
            RedFlags = ReadList(parts.RedFlags, file.Body),
            KeepsOrder = fields.IsTrue(KeepOrder),
        };
    }

    /// <summary>Renders the items of a section's list. A block outside the list counts as one more item.</summary>
    private static ImmutableArray<RichText> ReadList(List<Block> section, MarkdownBody body)
    {
        var items = new List<RichText>();
        foreach (var block in section)
        {
            if (block is ListBlock list)
            {
                items.AddRange(list.Cast<ListItemBlock>().Select(item => body.RenderInline([.. item])));
            }
            else
            {
                items.Add(body.RenderInline([block]));
            }
        }

        return [.. items];
    }

    private static void CheckId(string id, string declaredId, int line, FaultList faults)
    {
        if (declaredId.Length > 0 && declaredId != id)
        {
            faults.Add(line, $"The id is \"{declaredId}\", the path says \"{id}\".", "Make them match.");
        }

        // A reserved question's ID has one more folder in front: reserved/pool/name.
        var path = QuestionIds.IsReserved(id) ? id.Split('/', 2)[1] : id;
        if (!Slug.IsPath(path))
        {
            faults.Add(
                line,
                $"The path \"{id}\" is not subject/name in lower-case letters, digits and hyphens.",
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
public sealed record ReadQuestion(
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
    internal static ReadQuestion Nothing(string id, BankFile file) =>
        new(id, file, DeclaredId: null, IdLine: 1, ScenarioLine: 1, Question: null, Links: [], Misconceptions: []);
}
