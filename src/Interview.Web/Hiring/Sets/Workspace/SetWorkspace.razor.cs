using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Web.Hiring.Sets.Adding;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>Loads a set, and opens what its URL names.</summary>
public sealed partial class SetWorkspace(NavigationManager navigation, IDialogService dialogs, ISnackbar snackbar)
{
    private static readonly ImmutableArray<(AddDialogTab Tab, string Title, string Text)> WaysToAdd =
    [
        (AddDialogTab.Bank, "Pick from the bank", "Search questions that come with answers and rubrics."),
        (AddDialogTab.Write, "Write your own", "They stay private to your team."),
        (AddDialogTab.Paste, "Paste or upload", "Bring the document or spreadsheet that you use today."),
    ];

    private IReadOnlyDictionary<SetPart, string> _pendingRows = ImmutableDictionary<SetPart, string>.Empty;
    private SetCommands _commands = null!;
    private bool _isLoaded;

    [Parameter, EditorRequired] public Guid TeamId { get; set; }

    [Parameter, EditorRequired] public Guid SetId { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    [Inject] private SetWorkspaceState State { get; set; } = null!;

    [Inject] private QuestionWriter Writer { get; set; } = null!;

    private string Title => State.Editing.Draft.Title;

    private bool IsNew => Title == NewSetForm.DefaultTitle && State.Rows.Count == 0;

    private bool HasPanes =>
        State.Rows.Count > 0
        || !State.Results.Reports.IsEmpty
        || State.ListUnsavedEdits().Exists(edit => edit.Question is not null);

    private string? Status
    {
        get
        {
            if (State.Context.Set.IsArchived)
            {
                return "Archived";
            }

            return State.CanEdit && State.IsSaved ? "Saved" : null;
        }
    }

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        Guid? test = Guid.TryParse(navigation.GetQueryValue("test"), out var id) ? id : null;
        _commands = new SetCommands(State, Writer, dialogs, snackbar);

        // Prerendering doesn't retry, so that it shows the outage page.
        _isLoaded = await (RendererInfo.IsInteractive ? State.Retries.Run(Load) : Load());
        State.Changed = StateHasChanged;
        State.Retries.Slowed = StateHasChanged;
        if (_isLoaded)
        {
            OpenQuestion(navigation.GetQueryValue("question") ?? new Uri(navigation.Uri).Fragment.TrimStart('#'));
        }

        Task<bool> Load() => State.Load(User, TeamId, SetId, test);
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender && _isLoaded && State.CanEdit
            && FormText.ParseEnum<AddDialogTab>(navigation.GetQueryValue("add"), ignoreCase: true) is { } tab)
        {
            await _commands.Add(tab);
        }
    }

    private void OpenQuestion(string idOrHash)
    {
        var report = State.Results.Reports.FirstOrDefault(report => report.ContentHash == idOrHash);
        var id = report?.Question.Id ?? idOrHash;
        if (State.Rows.Find(row => row.Key == id) is { } found)
        {
            State.Selection.Open(found);
        }
        else if ((State.FindReport(id)?.Question ?? State.Questions.Labels.FindQuestion(id)) is { } question)
        {
            State.Selection.Open(question);
        }
    }

    private Task Rename(string title) => State.Change(State.Editing.Draft with { Title = title });

    private Task ToggleShuffle(SetSection section) => _commands.ChangeWithUndo(
        State.Set.WithSection(0, section with { IsShuffled = !section.IsShuffled }),
        section.IsShuffled ? "Gave everyone this order." : "Gave each candidate their own order.");
}
