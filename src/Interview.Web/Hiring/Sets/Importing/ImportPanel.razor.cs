using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Playback.Formatting;
using Interview.Web.Library.Questions.Imports;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets.Importing;

/// <summary>The Add dialog's "Paste or upload" tab, which saves questions for a team.</summary>
public sealed partial class ImportPanel
{
    private ImportEditor _editor = null!;

    [Parameter, EditorRequired] public required ImportDraft Draft { get; set; }

    [Parameter, EditorRequired] public required Team Team { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    [Parameter] public Guid? SetId { get; set; }

    [Parameter] public EventCallback Changed { get; set; }

    [Inject] private TeamQuestionImports Imports { get; set; } = null!;

    [Inject] private ExerciseProofs Proofs { get; set; } = null!;

    /// <summary>Saves the draft's questions. After a refusal, it returns null, and the panel says why.</summary>
    public async Task<AddedImport?> Save()
    {
        AddedImport? added = null;
        await _editor.Submit(async () => added = await SaveSelection(Draft.Session.Preview));
        return added;
    }

    /// <inheritdoc/>
    protected override void OnParametersSet() => Draft.Session.FindSet = preview =>
        SetImportPlan.Create(preview, SetId) is { } plan ? plan.Set?.Replaces?.Id ?? Guid.Empty : SetId;

    private static string DescribeSet(ImportedSet set) => set.Replaces switch
    {
        null => $"Added the set “{set.Draft.Title}”.",
        { Draft.Questions: 0 } => $"Imported the set “{set.Draft.Title}”.",
        var replaced => $"Replaced the set “{replaced.Title}”.",
    };

    private static string? DescribeRest(ImportPreview? preview) => preview switch
    {
        { HeldBackCount: 1 } => "1 question is held back under Paste or upload.",
        { HeldBackCount: > 1 } => $"{preview.HeldBackCount} questions are held back under Paste or upload.",
        { HasLostText: true } or { Problem: not null } => "Some text wasn't used. It's still under Paste or upload.",
        _ => null,
    };

    private async Task<AddedImport?> SaveSelection(ImportPreview? preview)
    {
        var plan = SetImportPlan.Create(preview, SetId);
        if (preview is null || (preview.Questions.IsEmpty && plan is null))
        {
            return new AddedImport([], DescribeRest(preview), () => Task.FromResult(""));
        }

        if (await FindProblem(preview, plan) is { } problem)
        {
            Refuse(problem);
            return null;
        }

        var fileName = preview.File.Name == ImportFile.PastedName ? null : preview.File.Name;
        var result = await Imports.Save(User, Team.Id, fileName, preview.ListEdits(), plan?.Set);
        if (result is not TeamQuestionImport import)
        {
            Draft.Session.IsStale = true;
            var changed = plan is null ? "one of these questions" : "the set or one of its questions";
            Refuse(result is TeamRefusal.EditConflict
                ? $"Someone changed {changed}. Check the updated preview."
                : result.Refusal!.Message);
            return null;
        }

        return Finish(preview, import, plan?.Set);
    }

    private async Task<string?> FindProblem(ImportPreview preview, SetImportPlan? plan)
    {
        if (plan is { Problems: [var problem, ..] })
        {
            return problem;
        }

        // Saving the set without it would look as if the edit had arrived.
        if (plan is not null && preview.Rows.Any(row => row.NeedsScope && !row.Choice.IsSkipped))
        {
            return "Choose which sets get each changed question.";
        }

        return (await Proofs.DescribeFaults(User, preview.Questions, CancellationToken.None)).FirstOrDefault();
    }

    private AddedImport Finish(ImportPreview preview, TeamQuestionImport import, ImportedSet? set)
    {
        var rows = preview.SelectedRows.ToList();
        Draft.Session.MarkAdded(rows);
        var note = string.Join(' ', ListNotes(import, preview));
        if (set is not null)
        {
            Draft.Session.Clear();
            var message = $"{DescribeSet(set)} {string.Join(' ', ListNotes(import, preview: null))}".TrimEnd();
            return new AddedImport([], message, () => Undo(import, rows))
            {
                IsSet = true,
                AddedSetUrl = set.Replaces is null ? $"/teams/{Team.Id}/sets/{import.SetId}" : null,
            };
        }

        var saved = rows.Zip(import.Ids, (row, id) => (Row: row, Question: row.Question with { Id = id })).ToList();
        return new AddedImport(
            [.. saved.Select(pair => pair.Question)], note.Length > 0 ? note : null, () => Undo(import, rows))
        {
            Copies = saved.Where(pair => pair.Row.IsCopy)
                .ToImmutableDictionary(
                    pair => pair.Row.Match!.Existing.Id, pair => pair.Question.Id, StringComparer.Ordinal),
        };
    }

    private IEnumerable<string> ListNotes(TeamQuestionImport import, ImportPreview? preview)
    {
        if (import.UpdatedCount > 0)
        {
            yield return $"Updated {Numbers.Pluralize(import.UpdatedCount, "existing question")}.";
        }

        var unchangedCount = import.Ids.Count - import.AddedCount - import.UpdatedCount;
        if (unchangedCount > 0)
        {
            yield return $"Your team already had {unchangedCount} of these questions.";
        }

        if (Team.ReviewsQuestions && unchangedCount < import.Ids.Count)
        {
            yield return "New and updated questions need approval.";
        }

        if (DescribeRest(preview) is { } rest)
        {
            yield return rest;
        }
    }

    private async Task<string> Undo(TeamQuestionImport import, List<ImportRow> rows)
    {
        var result = await Imports.Undo(User, Team.Id, import);
        if (result is not int retiredCount)
        {
            return result is TeamRefusal.EditConflict
                ? "The import wasn't undone, because some of it has been changed or used since."
                : result.Refusal!.Message;
        }

        Draft.Session.MarkUndone(rows);
        return retiredCount == 0
            ? "Import undone."
            : $"Import undone. We retired {Numbers.Pluralize(retiredCount, "question")} that had already been used.";
    }

    private void Refuse(string reason) => _editor.Problems = ["Nothing was imported.", reason];
}
