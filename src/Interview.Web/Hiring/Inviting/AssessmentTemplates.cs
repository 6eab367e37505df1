using System.Collections.Immutable;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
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

    private readonly ImmutableArray<AssessmentTemplate> _all;
    private readonly ImmutableArray<AssessmentTemplate> _public;

    public AssessmentTemplates(ContentSource content, QuestionBank bank, ILogger<AssessmentTemplates> log)
    {
        _all = Load(content, "sets", [.. bank.QuestionsWithRetired, .. bank.ReservedQuestions], log);
        var substitutes = Load(content, Path.Combine("sets", "public"), [.. bank.QuestionsWithRetired], log);
        _public = [.. _all.Select(FindPublicVersion).OfType<AssessmentTemplate>()];

        AssessmentTemplate? FindPublicVersion(AssessmentTemplate template) =>
            template.WithExercise().Questions.All(SnapshotItem.IsAnswerPublic)
                ? template
                : substitutes.FirstOrDefault(substitute => substitute.Slug == template.Slug);
    }

    /// <summary>Lists the templates whose questions the team can use, shortest first.</summary>
    public ImmutableArray<AssessmentTemplate> ListForTeam(Team team) =>
        team.HasReservedQuestions ? _all : _public;

    /// <summary>Returns the team's template with the given file name, or null if there is none.</summary>
    public AssessmentTemplate? Find(Team team, string? slug) =>
        ListForTeam(team).FirstOrDefault(set => set.Slug == slug);

    private static ImmutableArray<AssessmentTemplate> Load(
        ContentSource content, string path, ImmutableArray<Question> questions, ILogger log)
    {
        // A file in a later folder overrides one with the same name in an earlier folder.
        var folders = content.Folders.Reverse().Select(folder => Path.Combine(folder, path)).Where(Directory.Exists);
        var files = folders
            .SelectMany(folder => ContentFolders.ListVisibleFiles(folder, "*.md", SearchOption.TopDirectoryOnly))
            .DistinctBy(Path.GetFileName, StringComparer.Ordinal);
        var sets = new List<AssessmentTemplate>();
        foreach (var file in files)
        {
            var (set, problem) = Read(file, questions);
            if (set is not null)
            {
                sets.Add(set);
            }

            if (problem is not null)
            {
                LogFault(log, Path.GetFileName(file), problem);
            }
        }

        return [.. sets.OrderBy(set => set.Draft.Definition.Minutes).ThenBy(set => set.Slug, StringComparer.Ordinal)];
    }

    private static (AssessmentTemplate? Set, string? Problem) Read(string file, ImmutableArray<Question> questions)
    {
        try
        {
            var lines = TextFile.Decode(File.ReadAllBytes(file)).ReplaceLineEndings("\n").Split('\n');
            return Parse(Path.GetFileNameWithoutExtension(file), lines, questions);
        }
        catch (TextEncodingException e)
        {
            return (null, e.Message);
        }
    }

    private static (AssessmentTemplate? Set, string? Problem) Parse(
        string slug, string[] lines, ImmutableArray<Question> questions)
    {
        var body = lines.Select(line => HasKey(line, SummaryKey) || HasKey(line, ExerciseKey) ? "" : line);
        var (text, problem) = SetMarkdownParser.Parse(string.Join('\n', body));
        if (text is null)
        {
            return (null, problem);
        }

        var check = SetCheck.Create(text.Set, questions);
        if (check.Faults is [var fault, ..])
        {
            return (null, fault.Problem);
        }

        var exerciseId = FindValue(lines, ExerciseKey);
        var template = new AssessmentTemplate(
            slug, FindValue(lines, SummaryKey) ?? "", new SetDraft(text.Title, text.Set), check.PossibleQuestions)
        {
            Exercise = questions.FirstOrDefault(question => question.Id == exerciseId) as CodeQuestion,
        };
        if (exerciseId is not null && template.Exercise is null)
        {
            return (null, $"There is no coding exercise \"{exerciseId}\".");
        }

        return (template, null);
    }

    private static bool HasKey(string line, string key) => line.StartsWith(key, StringComparison.Ordinal);

    private static string? FindValue(string[] lines, string key) =>
        lines.FirstOrDefault(line => HasKey(line, key))?[key.Length..].Trim();

    [LoggerMessage(LogLevel.Warning, "The template {File} isn't offered: {Problem}")]
    private static partial void LogFault(ILogger log, string file, string problem);
}
