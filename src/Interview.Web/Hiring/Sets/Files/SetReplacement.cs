using System.Collections.Immutable;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>What importing a set's folder would change in what the team has stored.</summary>
public sealed class SetReplacement
{
    /// <summary>Compares a folder with the team's set and questions.</summary>
    /// <param name="set">The set that the folder replaces, or null if it adds one.</param>
    internal SetReplacement(ImportedSet imported, QuestionSet? set, IReadOnlyList<TeamItem> items, QuestionBank bank)
    {
        var known = items.ToDictionary(item => item.Question.Id, StringComparer.Ordinal);
        var texts = imported.Questions.Where(question => known.ContainsKey(question.Id))
            .Select(question => (Stored: known[question.Id], Imported: question))
            .ToList();
        Texts = texts.FindAll(text => text.Stored.Question.ContentHash != text.Imported.ContentHash);
        Stored = new ReplacedContent(
            set is null ? null : new SetDraft(set.Title, set.Draft),
            texts.ToImmutableDictionary(
                text => text.Imported.Id, text => text.Stored.LatestSource, StringComparer.Ordinal));
        if (set is not null)
        {
            var added = imported.Questions.Where(question => !known.ContainsKey(question.Id))
                .Select(question => new TeamItem(question, ItemState.Draft, ChangedAt: default));
            Lines = DescribeChanges(set, imported, new SetPartLabels(bank, items.Concat(added)));
        }
    }

    /// <summary>The changes to the set's title and rows, as sentences.</summary>
    internal List<string> Lines { get; } = [];

    /// <summary>The team's questions whose files have another text.</summary>
    internal List<(TeamItem Stored, Question Imported)> Texts { get; }

    internal ReplacedContent Stored { get; }

    internal bool HasChanges => Lines.Count > 0 || Texts.Count > 0;

    private static List<string> DescribeChanges(QuestionSet set, ImportedSet imported, SetPartLabels labels)
    {
        var changes = SetChange.Between(ToSnapshot(set.Draft), ToSnapshot(imported.Draft));
        var lines = SetChangeText.DescribeAll(changes, labels);
        if (set.Title != imported.Title)
        {
            lines.Insert(0, $"The title becomes “{imported.Title}”.");
        }

        // Candidates don't see a row's minutes, so they aren't among a set's changes.
        var importedRows = ListRows(imported.Draft);
        foreach (var row in ListRows(set.Draft))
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
}
