using System.Collections.Immutable;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Adds and removes a question's options, or its rubric points.</summary>
public abstract class RowListEditor : DeferredComponent, IDisposable
{
    private Snackbar? _undoNotice;

    [Parameter, EditorRequired] public required QuestionForm Form { get; set; }

    [Parameter] public EventCallback Changed { get; set; }

    /// <summary>The number of rows that are shown. The rest are empty.</summary>
    protected int Count { get; set; }

    protected int? AddedIndex { get; private set; }

    private protected abstract ImmutableArray<QuestionFormRow> Rows { get; set; }

    [Inject] private ISnackbar Snackbar { get; set; } = null!;

    /// <summary>Takes back the offer to undo, which needs this editor. The history still has the row.</summary>
    public void Dispose()
    {
        if (_undoNotice is not null)
        {
            Snackbar.Remove(_undoNotice);
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>A colleague's edit can add rows.</summary>
    protected override void OnParametersSet() =>
        Count = Math.Max(Count, Rows.ToList().FindLastIndex(row => row.HasContent) + 1);

    protected void Add() => AddedIndex = Count++;

    protected Task Remove(int index)
    {
        var row = Rows[index];
        Rows = Rows.RemoveAt(index).Add(new QuestionFormRow());
        Count--;
        if (row.HasContent)
        {
            _undoNotice = Snackbar.OfferUndo("Removed.", () => InvokeAsync(() => Insert(row, index)));
        }

        return Changed.InvokeAsync();
    }

    private Task Insert(QuestionFormRow row, int index)
    {
        if (Rows.LastOrDefault(other => !other.HasContent) is not { } spare)
        {
            Snackbar.Add("That can't be undone, because the list is full.", Severity.Error);
            return Task.CompletedTask;
        }

        // Another option may have become the only correct one.
        row.IsCorrect &= Form.Kind != QuestionForm.SingleChoice || !Rows.Any(other => other.IsCorrect);
        Rows = Rows.Remove(spare).Insert(index, row);
        Count = Math.Min(Count + 1, Rows.Length);
        return Changed.InvokeAsync();
    }
}
