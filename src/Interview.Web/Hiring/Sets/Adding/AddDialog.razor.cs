using Interview.Data.Hiring.Sets;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Web.Hiring.Sets.Importing;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Adding;

/// <summary>Adds what was picked, written, and pasted, with one button.</summary>
public sealed partial class AddDialog
{
    private WritePanel? _writePanel;
    private ImportPanel? _importPanel;
    private string? _problem;
    private bool _isAdding;

    [Parameter, EditorRequired] public required AddRequest Request { get; set; }

    [Parameter, EditorRequired] public required AddDraft Draft { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;

    [Inject] private QuestionWriter Writer { get; set; } = null!;

    private AddDialogTab FirstTab => Request.CanPick is null ? AddDialogTab.Write : AddDialogTab.Bank;

    private int TabIndex
    {
        get => Math.Max(0, Draft.Tab - FirstTab);
        set => Draft.Tab = FirstTab + value;
    }

    /// <summary>An unfinished question waits in its tab, unless that's the one that's open.</summary>
    private bool AddsWritten => !Draft.Written.IsEmpty
        && (Draft.Tab == AddDialogTab.Write || (Draft.Written.Form is { } form && form.FindMissingInput() is null));

    /// <summary>What's picked or pasted, apart from the questions that the set already has.</summary>
    private List<Question> Added =>
        [.. Draft.Picked, .. Draft.Pasted.Questions.Where(question => Request.CanPick?.Invoke(question) != false)];

    private int Count => Added.Count + (AddsWritten ? 1 : 0);

    private int AddedMinutes => Added.Sum(RowDefaults.EstimateMinutes);

    private string ButtonLabel
    {
        get
        {
            if (Draft.Pasted.IsSet)
            {
                return "Import the set";
            }

            return Request.Button ?? (Count == 0 ? "Add" : $"Add {Numbers.Pluralize(Count, "question")}");
        }
    }

    /// <summary>Opens the dialog, and waits until it's closed.</summary>
    internal static async Task Show(IDialogService dialogs, AddRequest request, AddDraft draft, AddDialogTab tab)
    {
        // Ignore the second half of a double click.
        if (draft.IsOpen)
        {
            return;
        }

        draft.IsOpen = true;
        draft.Tab = tab;
        var parameters = new DialogParameters { [nameof(Request)] = request, [nameof(Draft)] = draft };
        var options = new DialogOptions { MaxWidth = MaxWidth.Large, FullWidth = true, CloseButton = true };
        var dialog = await dialogs.ShowAsync<AddDialog>(request.Title, parameters, options);
        await dialog.Result;
        draft.IsOpen = false;
    }

    private void ClearProblem() => _problem = null;

    private Task AddDraw(DrawnPart draw)
    {
        Dialog.Close();
        return Request.AddDraw!(draw);
    }

    private async Task AddAndClose()
    {
        if (await TryAdd())
        {
            Dialog.Close();
        }
    }

    private async Task<bool> TryAdd()
    {
        if (_isAdding)
        {
            return false;
        }

        _isAdding = true;
        var isAdded = await TrySaveWritten() && await TryApply();
        _isAdding = false;
        return isAdded;
    }

    /// <summary>The saved question counts as picked, so that a refused import doesn't make it a second time.</summary>
    private async Task<bool> TrySaveWritten()
    {
        if (!AddsWritten)
        {
            return true;
        }

        var (question, problem) = await Writer.Add(Request.User, Request.Team.Id, Draft.Written);
        if (question is null)
        {
            _problem = problem;
            Draft.Tab = AddDialogTab.Write;
            return false;
        }

        Draft.Picked.Add(question);
        await _writePanel!.Clear();
        return true;
    }

    private async Task<bool> TryApply()
    {
        var import = _importPanel is null ? null : await _importPanel.Save();
        if (_importPanel is not null && import is null)
        {
            Draft.Tab = AddDialogTab.Paste;
            return false;
        }

        var imported = import?.Questions ?? [];
        var questions = Draft.Picked.UnionBy(imported, question => question.Id, StringComparer.Ordinal).ToList();
        var isSet = import is { IsSet: true };
        if (questions.Count == 0 && !isSet)
        {
            var isHeld = Draft is { Tab: AddDialogTab.Paste, Pasted.Session.Preview.HeldBackCount: > 0 };
            _problem = isHeld
                ? "Nothing is selected. Settle what's held back in the preview first."
                : import?.Note ?? "There's no question to add yet.";
            return false;
        }

        Draft.Picked.Clear();
        await Request.Apply(new AddedQuestions([.. questions], imported.IsEmpty && !isSet ? null : import));
        return true;
    }
}
