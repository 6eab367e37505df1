using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Interview.Data.Questions;
using Interview.Data.Teams.Sets;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>A question set as a Markdown file, which links to the files of the team's own questions.</summary>
/// <param name="Id">The ID of the set that was exported, or null for a new set.</param>
/// <param name="Set">The set's definition.</param>
internal sealed partial record SetMarkdown(Guid? Id, string Title, SetDefinition Set)
{
    /// <summary>The name of the file.</summary>
    public const string FileName = "set.md";

    /// <summary>The heading for a group of mutually exclusive questions.</summary>
    public const string ExclusionHeading = "Never together";

    /// <summary>The folder with the team's own questions.</summary>
    public const string QuestionsFolder = "questions/";

    /// <summary>The extension of every file.</summary>
    public const string FileExtension = ".md";

    /// <summary>Explains where to put a new question's file.</summary>
    public const string NewQuestionHint =
        $"Put your own question in the folder {QuestionsFolder}{OwnQuestions.Module}, and link to it like this: "
        + $"“- [Title]({QuestionsFolder}{OwnQuestions.Module}/name{FileExtension})”.";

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
                .Append(CultureInfo.InvariantCulture, $"{section.Minutes} minutes, {section.Points} points each")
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
        _ => "",
    };

    private static string FormatWorth(SetPart part)
    {
        var text = "";
        if (part.Points is { } points)
        {
            text += string.Create(CultureInfo.InvariantCulture, $"; {points} points");
        }

        if (part.Minutes is { } minutes)
        {
            text += string.Create(CultureInfo.InvariantCulture, $"; {minutes} minutes");
        }

        return text;
    }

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
