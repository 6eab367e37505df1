using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Interview.Data.Hiring.Sets;
using Interview.Data.Questions;
using Interview.Exchange;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>A question set as a Markdown file, which links to the files of the team's own questions.</summary>
/// <param name="Id">The ID of the set that was exported, or null for a new set.</param>
/// <param name="Set">The set's definition.</param>
internal sealed partial record SetMarkdown(Guid? Id, string Title, SetDefinition Set)
{
    /// <summary>The name of the file.</summary>
    public const string FileName = MarkdownFolder.SetFileName;

    /// <summary>The heading for a group of mutually exclusive questions.</summary>
    public const string ExclusionHeading = "Never together";

    /// <summary>The folder with the team's own questions.</summary>
    public const string QuestionsFolder = MarkdownFolder.QuestionsFolder;

    /// <summary>The extension of every file.</summary>
    public const string FileExtension = ".md";

    /// <summary>Explains where to put a new question's file.</summary>
    public const string NewQuestionHint =
        $"Put your own question in the folder {QuestionsFolder}{OwnQuestions.SubjectSlug}, and link to it like this: "
        + $"“- [Title]({QuestionsFolder}{OwnQuestions.SubjectSlug}/name{FileExtension})”.";

    /// <summary>The path of a question's file: the same as in the bank.</summary>
    public static string GetPath(string question) => $"{QuestionsFolder}{question}{FileExtension}";

    /// <summary>Serializes the set as Markdown.</summary>
    /// <param name="labels">Supplies the question titles.</param>
    public string Serialize(SetPartLabels labels)
    {
        var text = new StringBuilder($"---\nid: {Id:N}\n---\n\n# {Escape(Title)}\n");
        foreach (var section in Set.Sections)
        {
            text.Append(CultureInfo.InvariantCulture, $"\n## {Escape(section.Title)}\n\n")
                .Append(Format(section.Minutes, "minute")).Append(", ")
                .Append(Format(section.Points, "point")).Append(" each")
                .Append(section.IsShuffled ? ", shuffled\n\n" : "\n\n")
                .AppendJoin("", section.Parts.Select(part => $"- {FormatPart(part, labels)}{FormatWorth(part)}\n"));
        }

        foreach (var group in Set.Apart)
        {
            text.Append(CultureInfo.InvariantCulture, $"\n# {ExclusionHeading}\n\n")
                .AppendJoin("", group.Select(id => $"- {FormatPart(new FixedPart(id), labels)}\n"));
        }

        return text.ToString();
    }

    /// <summary>Removes Markdown escapes, restoring the text that the user typed.</summary>
    public static string Unescape(string text) => EscapedCharRegex().Replace(text, match => match.Value[1..]);

    private static string FormatPart(SetPart part, SetPartLabels labels) => part switch
    {
        FixedPart { Question: var id } when OwnQuestions.IsOwn(id) =>
            $"[{Escape(labels.Describe(part))}]({GetPath(id)})",
        FixedPart { Question: var id } => id,
        DrawnPart { ReservedPool: { } pool } draw =>
            string.Create(CultureInfo.InvariantCulture, $"Draw {draw.Count}: reserved/{pool}"),
        DrawnPart draw => FormatTopicDraw(draw),
    };

    private static string FormatWorth(SetPart part) =>
        FormatAmount(part, part.Points, "point") + FormatAmount(part, part.Minutes, "minute");

    /// <summary>A draw of three that's worth 10 points has no short number for each of its questions.</summary>
    private static string FormatAmount(SetPart part, double? amount, string unit)
    {
        if (amount is not { } each)
        {
            return "";
        }

        if (part is DrawnPart { Count: > 1 and var count } && !Math.Round(each, 2).Equals(each)
            && Math.Round(each * count, 2) is var total && (total / count).Equals(each))
        {
            return $"; {Format(total, unit)} in all";
        }

        return $"; {Format(each, unit)}";
    }

    private static string Format(double amount, string unit) =>
        string.Create(CultureInfo.InvariantCulture, $"{amount} {unit}{(amount is 1 ? "" : "s")}");

    private static string FormatTopicDraw(DrawnPart draw)
    {
        var pool = draw.UsesTeamPool ? " of ours" : "";
        var text = string.Create(
            CultureInfo.InvariantCulture, $"Draw {draw.Count}{pool}: {draw.Topic}, level {draw.From} to {draw.To}");
        if (draw.Kind is not null)
        {
            text += $", {draw.Kind}";
        }

        if (draw.TakesPublic)
        {
            text += ", public answers too";
        }

        return text;
    }

    private static string Escape(string text) =>
        SpecialCharRegex().Replace(text.ReplaceLineEndings(" "), @"\$0").Trim();

    [GeneratedRegex(@"[\\`*_#<>&\[\]()]", RegexOptions.NonBacktracking)]
    private static partial Regex SpecialCharRegex();

    [GeneratedRegex(@"\\[\\`*_#<>&\[\]()]", RegexOptions.NonBacktracking)]
    private static partial Regex EscapedCharRegex();
}
