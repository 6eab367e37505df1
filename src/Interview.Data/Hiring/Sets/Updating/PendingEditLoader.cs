using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Finds the edits that a set's newest open test doesn't have. It reads no attempts.</summary>
/// <remarks>Changes to the bank, and questions that only came to match a draw, aren't edits of the set.</remarks>
public sealed class PendingEditLoader(QuestionSets sets, QuestionSnapshots snapshots, QuestionRevisions revisions)
{
    /// <summary>Returns null if the set has no open test.</summary>
    internal async Task<PendingEdits?> Load(TeamContext context, Guid set, CancellationToken cancel)
    {
        var open = await context.QueryOpenTests(set).ToListAsync(cancel);
        var row = await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync(cancel);
        if (open.Count == 0 || row is null || await sets.BuildSnapshot(context, set, cancel) is not { } draft)
        {
            return null;
        }

        var tests = open.Where(test => test.GetCurrentVersion() == open[0].GetCurrentVersion()).Reverse().ToList();
        var rows = new RowComparison(await TeamQueries.LoadSet(context.Db, open[0], cancel), draft.Set);
        var questions = await CompareQuestions(context, rows, draft, cancel);
        await RemoveCorrected(context, tests, questions, cancel);
        List<SetEdit> edits =
        [
            .. questions.Select(question => question.Summary).Where(edit => edit.Effect != EditEffect.None),
            .. await ListUnavailable(context, rows, cancel),
            .. rows.ListEdits(),
        ];
        var minutes = draft.Set.Definition.Minutes;
        if (minutes != rows.Live.Definition.Minutes && tests.Find(test => test.Terms.Minutes != minutes) is { } other)
        {
            var limit = new TextChange($"{other.Terms.Minutes} min", $"{minutes} min");
            const string Note = "Tell any candidates whose link you sent yourself";
            edits.Add(new SetEdit(EditEffect.Separate, "Time limit", Note) { Texts = [limit] });
        }

        return new PendingEdits(row, tests, draft, rows, questions, [.. edits]);
    }

    /// <summary>A new key isn't pending if a correction already scores every test by it.</summary>
    private static async Task RemoveCorrected(
        TeamContext context, List<AssessmentRow> tests, List<QuestionEdit> questions, CancellationToken cancel)
    {
        var ids = tests.ConvertAll(test => test.Id);
        var corrected = await context.Db.Corrections.Where(row => ids.Contains(row.AssessmentId))
            .Select(row => row.CorrectedHash)
            .ToListAsync(cancel);
        questions.RemoveAll(edit => edit.Summary is { Effect: EditEffect.Rescored, IsReworded: false }
            && corrected.Count(hash => hash == edit.After.ContentHash) == tests.Count);
    }

    /// <summary>Returns the draft's row that stands for one of the test's questions, or null.</summary>
    private static SetPart? FindPart(RowComparison rows, SnapshotItem item)
    {
        if (rows.Removed.Exists(row => row.Part.IsQuestion(item.Question)))
        {
            return null;
        }

        return rows.FindKept(item.Question)
            ?? rows.Kept.Where(pair => pair.Before.Part is DrawnPart draw && draw.Matches(item))
                .Select(pair => pair.After.Part)
                .FirstOrDefault();
    }

    private async Task<List<QuestionEdit>> CompareQuestions(
        TeamContext context, RowComparison rows, SnapshotBuilder draft, CancellationToken cancel)
    {
        var current = draft.Questions.ToDictionary(question => question.Id, StringComparer.Ordinal);
        var edits = new List<QuestionEdit>();
        foreach (var item in rows.Live.Items)
        {
            var id = rows.FindKept(item.Question)?.Question ?? item.Question;
            var isEditable = OwnQuestions.IsOwn(id) || OwnQuestions.IsOwn(item.Question);
            if (!isEditable || !current.TryGetValue(id, out var after) || after.ContentHash == item.ContentHash)
            {
                continue;
            }

            if (FindPart(rows, item) is { } part)
            {
                var before = await snapshots.Load(context.Db, item.Question, item.ContentHash, cancel);
                edits.Add(new QuestionEdit(before, after, part));
            }
        }

        if (edits.Count > 0)
        {
            var revise = await revisions.Load(context.Db, edits.Select(edit => edit.Before), cancel);
            edits.ForEach(edit => edit.CompareNotes(revise(edit.Before)));
        }

        return edits;
    }

    /// <summary>Lists the team's questions that the test asks, but that the draft can't use.</summary>
    private async Task<List<SetEdit>> ListUnavailable(TeamContext context, RowComparison rows, CancellationToken cancel)
    {
        var usable = rows.Draft.Items.Select(item => item.Question).ToHashSet(StringComparer.Ordinal);
        var edits = new List<SetEdit>();
        foreach (var item in rows.Live.Items)
        {
            var id = rows.FindKept(item.Question)?.Question ?? item.Question;
            if (usable.Contains(id) || OwnQuestions.ParseKey(id) is not { } key)
            {
                continue;
            }

            var part = FindPart(rows, item);
            var edit = new SetEdit(EditEffect.Comparable, Title: null, "Not ready") { Part = part, QuestionId = id };
            var inProgress = TeamQuestionStore.QueryRows(context)
                .Where(row => row.Id == key && row.State != TeamQuestionState.Retired)
                .Where(row => row.State != TeamQuestionState.Published || row.IncompleteSource != null);
            if (part is FixedPart)
            {
                edits.Add(edit);
            }
            else if (part is DrawnPart && !await inProgress.AnyAsync(cancel))
            {
                var question = await snapshots.Load(context.Db, item.Question, item.ContentHash, cancel);
                edits.Add(edit with { Effect = EditEffect.Separate, Title = question.Title, Note = "No longer drawn" });
            }
        }

        return edits;
    }
}
