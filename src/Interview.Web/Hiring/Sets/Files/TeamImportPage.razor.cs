using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Exchange;
using Interview.Playback.Formatting;
using Interview.Web.Library.Questions.Own;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>Imports a team's questions, and offers to make a question set of them.</summary>
public sealed partial class TeamImportPage
{
    private ImportPreview? _preview;
    private string? _setError;
    private ImmutableArray<string> _setProblems = [];

    /// <summary>The preview's ID, or null for the first step.</summary>
    [Parameter] public Guid? PreviewId { get; set; }

    /// <summary>The page of the preview.</summary>
    [SupplyParameterFromQuery] public string? Page { get; set; }

    [SupplyParameterFromForm(Name = "next")] private string? Next { get; set; }

    [Inject] private OwnQuestionImporter Importer { get; set; } = null!;

    [Inject] private ItemBatches ItemBatches { get; set; } = null!;

    [Inject] private ExerciseProofs Proofs { get; set; } = null!;

    [Inject] private SelectionSets Sets { get; set; } = null!;

    [Inject] private SetFolders Folders { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    /// <inheritdoc/>
    protected override Task LoadData()
    {
        if (PreviewId is { } id && Importer.FindPreview(User, id) is { } preview && preview.File.Team == Id)
        {
            _preview = preview;
        }

        // The old URL still takes its form.
        var isOldUrl = Context.Request.Path == $"{TeamUrl}/sets/import";
        if (isOldUrl && HttpMethods.IsGet(Context.Request.Method) && Role.Allows(TeamRight.Curate))
        {
            Navigation.NavigateTo($"{TeamUrl}/import");
        }

        return Task.CompletedTask;
    }

    private static string GetHeading(SavedImport saved) => (saved.Added.Length, saved.Updated) switch
    {
        (0, 0) => "Already imported",
        (0, var updated) => $"{Numbers.Pluralize(updated, "question")} updated",
        (var added, 0) => $"{Numbers.Pluralize(added, "question")} imported",
        var (added, updated) => $"{Numbers.Pluralize(added, "question")} imported, {updated} updated",
    };

    private async Task<bool> TryImportSet(byte[] file)
    {
        if (!FormatDetector.ContainsEntry(file, SetMarkdown.FileName))
        {
            return false;
        }

        (var set, _setProblems) = await Folders.Import(User, Id, file, Context.RequestAborted);
        if (set is not null)
        {
            Navigation.NavigateTo($"{TeamUrl}/sets/{set}");
        }

        return true;
    }

    private async Task<string?> Save()
    {
        if (await Proofs.DescribeFaults(User, _preview!.Questions, Context.RequestAborted) is [var problem, ..])
        {
            return $"Nothing was imported. {problem}";
        }

        var rows = _preview.SelectedRows.ToList();
        var result = await ItemBatches.Save(
            User, Id, [.. rows.Select(row => new ItemEdit(row.Question, row.Existing?.ContentHash))]);
        if (result.Outcome == TeamOutcome.EditConflict)
        {
            await RefreshOutdatedRows(_preview);
            return "Nothing was imported: someone changed one of these questions. Check the updated preview.";
        }

        if (result.Value is not { } ids)
        {
            return $"Nothing was imported. {TeamRefusals.DescribeForTeam(result.Outcome)}";
        }

        var added = rows.Where((row, index) => row.Existing is null && row.Question.Id == ids[index]);
        var saved = new SavedImport(
            [.. rows.Zip(ids, (row, id) => row.Question with { Id = id })],
            [.. added.Select(row => row.Question)],
            rows.Count(row => row.IsChanged));
        Importer.CachePreview(User, PreviewId!.Value, _preview with { Saved = saved });
        Navigation.NavigateTo($"{TeamUrl}/import/{PreviewId}");
        return null;
    }

    private async Task RefreshOutdatedRows(ImportPreview preview)
    {
        var current = await Importer.QueueRead($"{User}", preview.File, Context.RequestAborted);
        foreach (var (row, fresh) in preview.Rows.Zip(current.Rows))
        {
            if (row.Existing is { } existing && existing.ContentHash != fresh.Match?.Existing.ContentHash)
            {
                row.Match = fresh.Match;
                row.Existing = fresh.Existing;
                row.Question = fresh.Question;
            }
        }
    }

    private async Task Continue(SavedImport saved)
    {
        if (Next == "retire")
        {
            Redirect(await ItemBatches.Retire(User, Id, saved.Added), "items?state=Retired");
        }
        else if (Next is not null)
        {
            var set = await Sets.FindOrCreate(User, Id, saved.Questions);
            Redirect(set.Outcome, Next == "invite" ? $"start?set={set.Value}" : $"sets/{set.Value}");
        }
    }

    private void Redirect(TeamOutcome outcome, string path)
    {
        _setError = outcome == TeamOutcome.Succeeded ? null : TeamRefusals.DescribeForTeam(outcome);
        if (_setError is null)
        {
            Navigation.NavigateTo($"{TeamUrl}/{path}");
        }
    }
}
