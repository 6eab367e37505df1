using System.Collections.Immutable;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Reading;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Shared.Content;

namespace Interview.Web.Hiring.Inviting;

/// <summary>The question sets that every team can start with, loaded from the <c>sets</c> content folder.</summary>
internal sealed partial class AssessmentTemplates
{
    private const string SummaryKey = "summary:";
    private const string ExerciseKey = "exercise:";

    public AssessmentTemplates(ContentSource content, QuestionBank bank, ILogger<AssessmentTemplates> log)
    {
        var files = content.Folders.Reverse().Select(folder => Path.Combine(folder, "sets")).Where(Directory.Exists)
            .SelectMany(folder => ContentFolders.ListVisibleFiles(folder, "*.md", SearchOption.TopDirectoryOnly))
            .DistinctBy(Path.GetFileName, StringComparer.Ordinal);
        var sets = new List<AssessmentTemplate>();
        foreach (var file in files)
        {
            var (set, problem) = Parse(Path.GetFileNameWithoutExtension(file), File.ReadAllLines(file), bank);
            sets.AddRange(set is null ? [] : [set]);
            if (problem is not null)
            {
                LogFault(log, Path.GetFileName(file), problem);
            }
        }

        All = [.. sets.OrderBy(set => set.Draft.Definition.Minutes).ThenBy(set => set.Slug, StringComparer.Ordinal)];
    }

    /// <summary>The templates whose questions are in the bank, shortest first.</summary>
    public ImmutableArray<AssessmentTemplate> All { get; }

    /// <summary>Returns the template with the given file name, or null if there is none.</summary>
    public AssessmentTemplate? Find(string? slug) => All.FirstOrDefault(set => set.Slug == slug);

    private static (AssessmentTemplate? Set, string? Problem) Parse(string slug, string[] lines, QuestionBank bank)
    {
        var body = lines.Select(line => HasKey(line, SummaryKey) || HasKey(line, ExerciseKey) ? "" : line);
        var (text, problem) = SetMarkdownParser.Parse(string.Join('\n', body));
        if (text is null)
        {
            return (null, problem);
        }

        var check = SetCheck.Create(text.Set, bank.ListForTeams());
        if (check.Faults is [var fault, ..])
        {
            return (null, fault.Problem);
        }

        var exerciseId = FindValue(lines, ExerciseKey);
        var template = new AssessmentTemplate(
            slug, FindValue(lines, SummaryKey) ?? "", new SetDraft(text.Title, text.Set), check.PossibleQuestions)
        {
            Exercise = exerciseId is null ? null : bank.FindForTeams(exerciseId) as CodeQuestion,
        };
        return exerciseId is not null && template.Exercise is null
            ? (null, $"There is no coding exercise \"{exerciseId}\".")
            : (template, null);
    }

    private static bool HasKey(string line, string key) => line.StartsWith(key, StringComparison.Ordinal);

    private static string? FindValue(string[] lines, string key) =>
        lines.FirstOrDefault(line => HasKey(line, key))?[key.Length..].Trim();

    [LoggerMessage(LogLevel.Warning, "The template {File} isn't offered: {Problem}")]
    private static partial void LogFault(ILogger log, string file, string problem);
}
