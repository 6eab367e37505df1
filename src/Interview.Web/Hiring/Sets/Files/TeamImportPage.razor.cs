using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Questions;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Exchange;
using Interview.Playback.Formatting;
using Interview.Web.Library.Questions.Grid;
using Interview.Web.Library.Questions.Own;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>Imports a team's questions, and offers to make a question set of them.</summary>
public sealed partial class TeamImportPage
{
    private ImportPreview? _preview;
    private string? _error;
    private ImmutableArray<string> _setProblems = [];

    /// <summary>The preview's ID, or null for the first step.</summary>
    [Parameter] public Guid? PreviewId { get; set; }

    /// <summary>The page of the preview.</summary>
    [SupplyParameterFromQuery] public string? Page { get; set; }

    [SupplyParameterFromForm(Name = "next")] private string? Next { get; set; }

    [Inject] private OwnQuestionImporter Importer { get; set; } = null!;

    [Inject] private ItemImports Imports { get; set; } = null!;

    [Inject] private OwnQuestions Parser { get; set; } = null!;

    [Inject] private TeamItems Items { get; set; } = null!;

    [Inject] private ExerciseProofs Proofs { get; set; } = null!;

    [Inject] private SelectionSets Sets { get; set; } = null!;

    [Inject] private SetFolders Folders { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    /// <inheritdoc/>
    protected override Task LoadData()
    {
        var preview = PreviewId is { } id ? Importer.FindPreview(User, id) : null;
        if (preview is not null && preview.File.Team == Id)
        {
            _preview = preview;
        }

        // Only a GET of the old URL is redirected, so that a form posted to that URL still works.
        var isOldUrl = Context.Request.Path == $"{TeamUrl}/sets/import";
        if (isOldUrl && HttpMethods.IsGet(Context.Request.Method) && Role.Allows(TeamRight.Curate))
        {
            Navigation.NavigateTo($"{TeamUrl}/import");
        }

        return Task.CompletedTask;
    }

    private static string GetHeading(SavedImport saved) => (saved.Import.AddedCount, saved.Import.UpdatedCount) switch
    {
        (0, 0) => "Already imported",
        (0, var updated) => $"{Numbers.Pluralize(updated, "question")} updated",
        (var added, 0) => $"{Numbers.Pluralize(added, "question")} imported",
        var (added, updated) => $"{Numbers.Pluralize(added, "question")} imported, {updated} updated",
    };

    private static string? DescribeUnchanged(int count) =>
        count > 0 ? $"Your team already had {count} of these questions." : null;

    private static string DescribeUndo(int retiredCount)
    {
        if (retiredCount == 0)
        {
            return "Your team's questions are as they were before it.";
        }

        var pronoun = retiredCount == 1 ? "it" : "them";
        return $"{Numbers.Pluralize(retiredCount, "new question")} had already been used, so we retired "
            + $"{pronoun}. Your other questions are as they were before the import.";
    }

    private async Task<bool> TryImportSet(byte[] file)
    {
        if (!FormatDetector.ContainsEntry(file, SetMarkdown.FileName))
        {
            return false;
        }

        var result = await Folders.Import(User, Id, file, Context.RequestAborted);
        _setProblems = result.Problems;
        if (result.Set is { } set)
        {
            Navigation.NavigateTo($"{TeamUrl}/sets/{set}");
        }

        return true;
    }

    private async Task<string?> Save()
    {
        var faults = await Proofs.DescribeFaults(User, _preview!.Questions, Context.RequestAborted);
        if (!faults.IsEmpty)
        {
            return $"Nothing was imported. {faults[0]}";
        }

        var edits = _preview.ListEdits(Parser);
        var fileName = _preview.File.Name == ImportFile.PastedName ? null : _preview.File.Name;
        var result = await Imports.Save(User, Id, fileName, edits);
        if (result.Outcome == TeamOutcome.EditConflict)
        {
            await RefreshOutdatedRows(_preview);
            return "Nothing was imported: someone changed one of these questions. Check the updated preview.";
        }

        if (result.Value is not { } import)
        {
            return $"Nothing was imported. {TeamRefusals.DescribeForTeam(result.Outcome)}";
        }

        var savedQuestions = edits.Zip(import.Ids, (edit, id) => edit.Question with { Id = id });
        Show(new SavedImport([.. savedQuestions], import));
        return null;
    }

    private void Show(SavedImport saved)
    {
        Importer.CachePreview(User, PreviewId!.Value, _preview! with { Saved = saved });
        Navigation.NavigateTo($"{TeamUrl}/import/{PreviewId}");
    }

    private async Task RefreshOutdatedRows(ImportPreview preview)
    {
        var items = await Items.ListForTeam(User, Id) ?? [];
        var current = items.ToDictionary(item => item.Question.Id, StringComparer.Ordinal);
        foreach (var row in preview.Rows.Where(row => row.State is null))
        {
            if (row.Existing is not { } existing)
            {
                continue;
            }

            var item = current.GetValueOrDefault(existing.Id);
            if (item is null || item.State == ItemState.Retired || item.Question.ContentHash != existing.ContentHash)
            {
                row.Match = null;
                row.Unmatch();
                var matcher = new ImportMatcher(Parser, item is null ? [] : [item], preview.ColumnParts);
                matcher.Match([row], Context.RequestAborted);
            }
        }
    }

    private async Task Continue(SavedImport saved)
    {
        // Forms from earlier releases post "retire" for an undo.
        if (Next is "undo" or "retire")
        {
            await Undo(saved);
        }
        else if (Next is not null)
        {
            await OpenSet(saved);
        }
    }

    private async Task Undo(SavedImport saved)
    {
        var result = await Imports.Undo(User, Id, saved.Import);
        if (result.Succeeded)
        {
            Show(saved with { RetiredByUndo = result.Value });
            return;
        }

        _error = result.Outcome == TeamOutcome.EditConflict
            ? "Nothing was undone, because one of these questions has changed since the import."
            : TeamRefusals.DescribeForTeam(result.Outcome);
    }

    private async Task OpenSet(SavedImport saved)
    {
        var set = await Sets.FindOrCreate(User, Id, saved.Questions);
        if (!set.Succeeded)
        {
            _error = TeamRefusals.DescribeForTeam(set.Outcome);
            return;
        }

        Navigation.NavigateTo(Next == "invite" ? $"{TeamUrl}/start?set={set.Value}" : $"{TeamUrl}/sets/{set.Value}");
    }
}
