using Interview.Data.Hiring.Sets;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>One row. Arrow keys select its neighbors, so only the selected row is in the tab order.</summary>
public sealed partial class SetRowItem(ISnackbar snackbar)
{
    private const double MinAmount = 0.1;
    private const int MaxAmount = 1000;

    private ElementReference _button;
    private (SetRow, bool, string?, string?)? _rendered;

    [Parameter, EditorRequired] public required SetRow Row { get; set; }

    /// <summary>The label of a row that invited people don't have yet.</summary>
    [Parameter] public string? Pending { get; set; }

    [CascadingParameter] private SetWorkspaceState State { get; set; } = null!;

    [CascadingParameter] private SetCommands Commands { get; set; } = null!;

    private bool IsSelected => State.Selection.Row == Row;

    private bool NeedsFocus => IsSelected && State.Selection.NeedsFocus;

    private int TabIndex => IsSelected ? 0 : -1;

    private string? Warning =>
        Row.Problem ?? (State.FindReport(Row) is { } report ? State.Results.FindWarning(report) : null);

    /// <summary>An edit changes few of a long set's rows.</summary>
    protected override bool ShouldRender()
    {
        var previous = _rendered;
        _rendered = (Row, IsSelected, Pending, Warning);
        return previous != _rendered || NeedsFocus;
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (NeedsFocus)
        {
            State.Selection.NeedsFocus = false;
            await _button.FocusAsync();
        }
    }

    private double GetTotal(double each) => Math.Round(each * Row.Count, 2);

    private Task Open() => State.Select(selection => selection.Open(Row));

    private Task Change(double total, SetPart part)
    {
        if (total < MinAmount || total > MaxAmount * Row.Count)
        {
            snackbar.Add("Enter a number from 0.1 to 1,000.", Severity.Error);
            return Task.CompletedTask;
        }

        return part == Row.Part ? Task.CompletedTask : State.Change(State.Set.Replace(Row, part));
    }

    /// <summary>A key acts on the selection, because the focus may not have caught up with it yet.</summary>
    private Task HandleKey(KeyboardEventArgs key)
    {
        if (key.Key is not ("ArrowUp" or "ArrowDown") || State.Selection.Row is not { } selected)
        {
            return Task.CompletedTask;
        }

        var step = key.Key == "ArrowUp" ? -1 : 1;
        if (key.AltKey && State.CanEdit)
        {
            return Commands.Move(selected, step);
        }

        return State.Select(selection =>
        {
            selection.Step(step);
            selection.NeedsFocus = true;
        });
    }
}
