using System.Collections.Immutable;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Adds and removes a question's options, or its rubric points.</summary>
public abstract class RowListEditor : DeferredComponent, IDisposable
{
    private readonly List<Snackbar> _ownNotices = [];
    private readonly RemovedPlaces _removed = new();

    [Parameter, EditorRequired] public required QuestionForm Form { get; set; }

    [Parameter] public EventCallback Changed { get; set; }

    /// <summary>Undoes a removal, even after this editor has closed. A new question's editor has none.</summary>
    [Parameter] public Func<RemovedFormRow, Task>? UndoRemoval { get; set; }

    /// <summary>The number of rows that are shown. The rest are empty.</summary>
    protected int Count { get; set; }

    protected int? AddedIndex { get; private set; }

    private protected abstract ImmutableArray<QuestionFormRow> Rows { get; set; }

    [Inject] private ISnackbar Snackbar { get; set; } = null!;

    /// <summary>Takes back the offers to undo that need this editor.</summary>
    public void Dispose()
    {
        _ownNotices.ForEach(Snackbar.Remove);
        GC.SuppressFinalize(this);
    }

    /// <summary>A colleague's edit can add rows, and so can Undo.</summary>
    protected override void OnParametersSet() =>
        Count = Math.Max(Count, Rows.ToList().FindLastIndex(row => row.HasContent) + 1);

    protected void Add() => AddedIndex = Count++;

    protected Task Remove(int index)
    {
        var row = Rows[index];
        if (row.HasContent)
        {
            OfferUndo(row);
        }

        Rows = Rows.RemoveAt(index).Add(new QuestionFormRow());
        Count--;
        return Changed.InvokeAsync();
    }

    private void OfferUndo(QuestionFormRow row)
    {
        var removed = new RemovedFormRow(Form, row, _removed);
        var undo = UndoRemoval ?? PutBack;
        var message = $"Removed {SnackbarExtensions.Quote(row.HasText ? row.Text : row.Note)}.";
        var notice = Snackbar.OfferUndo(message, () => InvokeAsync(() => undo(removed)));
        if (UndoRemoval is null && notice is not null)
        {
            _ownNotices.Add(notice);
        }
    }

    private Task PutBack(RemovedFormRow removed)
    {
        if (removed.PutBack(Form) is { } problem)
        {
            Snackbar.Add(problem, Severity.Error);
        }

        return Changed.InvokeAsync();
    }
}
