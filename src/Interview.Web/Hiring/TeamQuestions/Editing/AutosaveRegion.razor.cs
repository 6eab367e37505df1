using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Tells the browser which of its changes was saved or refused.</summary>
public sealed partial class AutosaveRegion
{
    /// <summary>The key under which the browser keeps unsaved text.</summary>
    [Parameter, EditorRequired] public required string Address { get; set; }

    /// <summary>Called after any field has handled its change. Returns whether everything is saved.</summary>
    [Parameter, EditorRequired] public required Func<Task<bool>> Save { get; set; }

    /// <summary>Whether the last save was refused. The browser keeps its text, and sends it once that's over.</summary>
    [Parameter] public bool IsRefused { get; set; }

    /// <summary>Whether restored text that has no field is shown, instead of dropped.</summary>
    [Parameter] public bool KeepsText { get; set; }

    /// <inheritdoc cref="Shared.Drafts.DraftAutosave.Basis"/>
    [Parameter] public string? Basis { get; set; }

    [Parameter] public bool IsHidden { get; set; }

    [Parameter] public string? Class { get; set; }

    [Parameter] public RenderFragment? ChildContent { get; set; }

    private int _confirmedChange;
    private int? _refusedChange;
    private int _changes;

    private async Task Confirm(ChangeEventArgs args)
    {
        var change = ++_changes;
        var isSaved = await Save();
        if (change != _changes)
        {
            return;
        }

        // sets.js numbers the changes, and the browser waits for its latest number.
        var number = FormText.ParseInt(args.Value as string) ?? change;
        if (isSaved)
        {
            _confirmedChange = number;
        }
        else
        {
            _refusedChange = number;
        }
    }
}
