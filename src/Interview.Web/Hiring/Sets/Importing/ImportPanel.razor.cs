using Interview.Data.Code;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Interview.Exchange;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Library.Questions.Imports;
using Microsoft.AspNetCore.Components;
using MudBlazor;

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

    [Inject] private ItemImports Imports { get; set; } = null!;

    [Inject] private ExerciseProofs Proofs { get; set; } = null!;

    [Inject] private SetFolders Folders { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    [Inject] private IDialogService Dialogs { get; set; } = null!;

    /// <summary>Saves the draft's questions. After a refusal, it returns null, and the panel says why.</summary>
    public async Task<AddedImport?> Save()
    {
        AddedImport? added = null;
        await _editor.Submit(async () => added = await SaveSelection(Draft.Session.Preview));
        return added;
    }

    private static string? DescribeRest(ImportPreview? preview) => preview switch
    {
        { HeldBackCount: 1 } => "1 question is held back under Paste or upload.",
        { HeldBackCount: > 1 } => $"{preview.HeldBackCount} questions are held back under Paste or upload.",
        { HasLostText: true } or { Problem: not null } => "Some text wasn't used. It's still under Paste or upload.",
        _ => null,
    };

    private async Task<AddedImport?> SaveSelection(ImportPreview? preview)
    {
        if (preview is null || preview.Questions.IsEmpty)
        {
            return new AddedImport([], DescribeRest(preview), () => Task.FromResult(""));
        }

        var faults = await Proofs.DescribeFaults(User, preview.Questions, CancellationToken.None);
        if (!faults.IsEmpty)
        {
            Refuse(faults[0]);
            return null;
        }

        var rows = preview.SelectedRows.ToList();
        var fileName = preview.File.Name == ImportFile.PastedName ? null : preview.File.Name;
        var result = await Imports.Save(User, Team.Id, fileName, preview.ListEdits());
        if (result.Value is not { } import)
        {
            Draft.Session.IsStale = true;
            Refuse(result.Outcome == TeamOutcome.EditConflict
                ? "Someone changed one of these questions. Check the updated preview."
                : TeamRefusals.DescribeForTeam(result.Outcome));
            return null;
        }

        Draft.Session.MarkAdded(rows);
        var questions = rows.Zip(import.Ids, (row, id) => row.Question with { Id = id });
        var note = string.Join(' ', ListNotes(import, preview));
        return new AddedImport([.. questions], note.Length > 0 ? note : null, () => Undo(import, rows));
    }

    private IEnumerable<string> ListNotes(ItemImport import, ImportPreview preview)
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

    private async Task<string> Undo(ItemImport import, List<ImportRow> rows)
    {
        var result = await Imports.Undo(User, Team.Id, import);
        if (!result.Succeeded)
        {
            return result.Outcome == TeamOutcome.EditConflict
                ? "The import wasn't undone, because one of its questions has changed since."
                : TeamRefusals.DescribeForTeam(result.Outcome);
        }

        Draft.Session.MarkUndone(rows);
        return result.Value == 0
            ? "Import undone."
            : $"Import undone. We retired {Numbers.Pluralize(result.Value, "question")} that had already been used.";
    }

    private async Task<bool> TryImportSet(byte[] file)
    {
        if (!FormatDetector.ContainsEntry(file, SetMarkdown.FileName))
        {
            return false;
        }

        var result = await Folders.Import(User, Team.Id, file, SetId, Confirm, CancellationToken.None);
        if (result.Set is { } set)
        {
            // It may be the set that's open, which has to load again.
            Navigation.NavigateTo($"/teams/{Team.Id}/sets/{set}", forceLoad: true);
        }
        else if (!result.Problems.IsEmpty)
        {
            Refuse(result.Problems.Take(SetFolders.MaxQuestions));
        }

        return true;

        Task<bool> Confirm(SetReplacement replacement) => ReplaceSetDialog.Confirm(Dialogs, replacement);
    }

    private void Refuse(params IEnumerable<string> reasons) => _editor.Problems = ["Nothing was imported.", .. reasons];
}
