using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Exchange;
using Interview.Web.Library.Questions.Own;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>Imports a team's questions, and offers to make a question set of them.</summary>
public sealed partial class TeamImportPage
{
    private const int MaxSetQuestions = 100;

    /// <summary>Not the file name, because candidates read a set's title unless a job title is entered.</summary>
    private const string SetTitle = "Technical screening";

    private ImportPreview? _preview;
    private string? _setError;
    private ImmutableArray<string> _setProblems = [];

    /// <summary>The preview's ID, or null for the first step.</summary>
    [Parameter] public Guid? PreviewId { get; set; }

    /// <summary>The page of the preview.</summary>
    [SupplyParameterFromQuery] public string? Page { get; set; }

    [SupplyParameterFromForm(Name = "next")] private string? Next { get; set; }

    [Inject] private OwnQuestionImporter Importer { get; set; } = null!;

    [Inject] private ItemImports ItemImports { get; set; } = null!;

    [Inject] private ExerciseProofs Proofs { get; set; } = null!;

    [Inject] private SetImports SetImports { get; set; } = null!;

    [Inject] private QuestionSets Sets { get; set; } = null!;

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

    private static SetDefinition CreateDraft(ImportPreview preview)
    {
        var estimate = preview.Questions.Take(MaxSetQuestions).Sum(SetCoverage.EstimateMinutes);
        var minutes = 5 * (int)Math.Ceiling(estimate / 5.0);
        var parts = preview.SavedIds!.Take(MaxSetQuestions).Select(id => new FixedPart(id));
        return new SetDefinition([new SetSection("Questions", Points: 1, minutes, IsShuffled: false, [.. parts])], []);
    }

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

        var saved = await ItemImports.Save(User, Id, _preview.Questions, Context.RequestAborted);
        if (saved.Value is not { } ids)
        {
            return $"Nothing was imported. {TeamRefusals.DescribeForTeam(saved.Outcome)}";
        }

        Importer.CachePreview(User, PreviewId!.Value, _preview with { SavedIds = ids });
        Navigation.NavigateTo($"{TeamUrl}/import/{PreviewId}");
        return null;
    }

    private async Task CreateSet(ImportPreview preview)
    {
        if (Next is null)
        {
            return;
        }

        var imported = new ImportedSet(null, SetTitle, CreateDraft(preview), []);
        if (await FindSameSet(imported) is not { } set)
        {
            var saved = await SetImports.Save(User, Id, imported);
            if (!saved.Succeeded)
            {
                _setError = TeamRefusals.DescribeForTeam(saved.Outcome);
                return;
            }

            set = saved.Value;
        }

        Navigation.NavigateTo(Next == "invite" ? $"{TeamUrl}/start?set={set}" : $"{TeamUrl}/sets/{set}");
    }

    private async Task<Guid?> FindSameSet(ImportedSet imported)
    {
        foreach (var summary in (await Sets.ListForTeam(User, Id) ?? []).Where(set => set.Title == imported.Title))
        {
            if (await Sets.Find(User, Id, summary.Id) is { Draft.Sections: [var section] }
                && section.Parts.SequenceEqual(imported.Draft.Sections[0].Parts))
            {
                return summary.Id;
            }
        }

        return null;
    }
}
