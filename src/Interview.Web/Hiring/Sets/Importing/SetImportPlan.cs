using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Library.Questions.Imports;

namespace Interview.Web.Hiring.Sets.Importing;

/// <summary>What importing a set's zip file would do to the set, with the questions that are selected now.</summary>
internal sealed class SetImportPlan
{
    private const int MaxSetFileLength = 200_000;

    private readonly ImportPreview _preview;
    private readonly Dictionary<string, ImportRow> _rowsByPath = [with(StringComparer.OrdinalIgnoreCase)];

    private SetImportPlan(ImportPreview preview, string text, Guid? openSet)
    {
        _preview = preview;
        foreach (var row in preview.Rows)
        {
            row.PathsInSet.ForEach(path => _rowsByPath[path] = row);
        }

        var (file, problem) = text.Length > MaxSetFileLength
            ? (null, $"{SetMarkdown.FileName} can have up to {Numbers.FormatCount(MaxSetFileLength)} characters.")
            : SetMarkdownParser.Parse(text);
        if (file is null)
        {
            Problems.Add(problem!);
            return;
        }

        var read = new ImportedSet(new SetDraft(file.Title, file.Set));
        var matched = read.MapQuestions(id => FindRow(id)?.Match?.Existing.Id ?? id).Draft.Definition;
        var target = FindTarget(file, ListRows(matched), openSet);
        if (target is not null && openSet is not null && target.Id != openSet)
        {
            Problems.Add($"This file is for “{target.Title}”. To replace that set, open it and upload the file there.");
        }

        Set = read.MapQuestions(ResolveId) with { Replaces = target };
    }

    /// <summary>The set to save, or null if its file can't be read.</summary>
    public ImportedSet? Set { get; }

    /// <summary>Why nothing can be imported.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>The new questions that the set leaves out, because they're held back or unchecked.</summary>
    public HashSet<ImportRow> LeftOut { get; } = [];

    /// <summary>Returns null unless the import is a set's zip file.</summary>
    /// <param name="openSet">The set that the member is editing, if any. Then no other set is replaced.</param>
    public static SetImportPlan? Create(ImportPreview? preview, Guid? openSet) =>
        preview is { SetText: { } text } ? new SetImportPlan(preview, text, openSet) : null;

    /// <summary>Lists the changes to the title and the rows of the set that's replaced, as sentences.</summary>
    public List<string> DescribeChanges(QuestionBank bank)
    {
        if (Set is not { Replaces: { Draft.Questions: > 0 } stored, Draft: var (title, definition) })
        {
            return [];
        }

        var added = _preview.SelectedRows.Where(row => row.Existing is null)
            .Select(row => new TeamQuestion(row.Question, TeamQuestionState.Draft, ChangedAt: default));
        var labels = new SetPartLabels(bank, _preview.Existing.TeamQuestions.Concat(added));
        var lines = SetChangeText.DescribeAll(
            SetChange.Between(ToSnapshot(stored.Draft), ToSnapshot(definition)), labels);
        if (stored.Title != title)
        {
            lines.Insert(0, $"The title becomes “{title}”.");
        }

        // Candidates don't see a row's minutes, so they aren't among a set's changes.
        var importedRows = ListRows(definition);
        foreach (var row in ListRows(stored.Draft))
        {
            var same = importedRows.FindAll(row.AsksSame);
            if (same.Count > 0 && !same.Exists(other => Nullable.Equals(other.Minutes, row.Minutes)))
            {
                lines.Add($"{labels.Describe(row)}: takes its minutes from the file.");
            }
        }

        return lines;
    }

    private static List<SetPart> ListRows(SetDefinition set) => [.. set.Sections.SelectMany(section => section.Parts)];

    /// <summary>Only the rows' points matter here, because the questions' texts are compared on their own.</summary>
    private static SetSnapshot ToSnapshot(SetDefinition set)
    {
        var items = ListRows(set).OfType<FixedPart>()
            .DistinctBy(row => row.Question, StringComparer.Ordinal)
            .Select(row => new SnapshotItem(row.Question, "", "", Level: 0, IsPublic: false) { Points = row.Points });
        return new SetSnapshot(set, [.. items]);
    }

    /// <summary>Finds the set that the file replaces, or returns null if the file adds a set.</summary>
    /// <remarks>A set that came from this file has another ID. Its title alone doesn't show that it did.</remarks>
    /// <param name="rows">The file's rows, with the team's IDs for the questions that it already has.</param>
    private SetOverview? FindTarget(SetMarkdown file, List<SetPart> rows, Guid? openSet)
    {
        var sets = _preview.Existing.Sets;
        var open = sets.FirstOrDefault(set => set.Id == openSet);
        if (open is { Draft.Questions: 0 })
        {
            return open;
        }

        if (sets.FirstOrDefault(set => set.Id == file.Id) is { } original)
        {
            return original;
        }

        if (open?.Title == file.Title && CountShared(open) > 0)
        {
            return open;
        }

        // The member hasn't chosen any of these sets, so the file mustn't take a row from one.
        return sets.Where(set => set.Title == file.Title && !set.IsArchived)
            .Where(set => CountShared(set) == ListRows(set.Draft).Count)
            .MaxBy(CountShared);

        int CountShared(SetOverview set) => ListRows(set.Draft).Count(row => rows.Exists(row.AsksSame));
    }

    private ImportRow? FindRow(string id) => _rowsByPath.GetValueOrDefault(SetMarkdown.GetPath(id));

    private string? ResolveId(string id)
    {
        if (FindRow(id) is not { } row)
        {
            if (OwnQuestions.IsOwn(id)
                && _preview.Existing.TeamQuestions.All(teamQuestion => teamQuestion.Question.Id != id))
            {
                Problems.Add(
                    $"{SetMarkdown.FileName}: No question was read from {SetMarkdown.GetPath(id)}. "
                    + SetMarkdown.NewQuestionHint);
            }

            return id;
        }

        // Of two files with the same text, only the first was read.
        if (!row.PathsInSet[0].Equals(SetMarkdown.GetPath(id), StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        if (row.IsSelected || row.Existing is not null)
        {
            return row.Question.Id;
        }

        LeftOut.Add(row);
        return null;
    }
}
