using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Web.Hiring.Sets.Adding;
using Interview.Web.Hiring.Sets.Importing;
using Interview.Web.Hiring.TeamQuestions.Editing;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>The edits of a set that open a dialog, move the selection, or offer Undo.</summary>
internal sealed class SetCommands(
    SetWorkspaceState state, QuestionWriter writer, IDialogService dialogs, ISnackbar snackbar)
{
    private readonly AddDraft _adding = new();
    private readonly Dictionary<int, RemovedPlaces> _removedBySection = [];
    private readonly HashSet<SetPart> _removedParts = [];
    private bool _isCopying;

    public Task Add(AddDialogTab tab, string action = "Add to")
    {
        var request = CreateRequest($"{action} {state.Editing.Draft.Title}", Append) with
        {
            GetTime = () => (state.EstimatedMinutes, state.Set.Minutes),
            AddDraw = AddDraw,
        };
        return AddDialog.Show(dialogs, request, _adding, tab);
    }

    public Task Replace(SetRow row)
    {
        var request = CreateRequest($"Replace “{row.Title}”", Apply) with
        {
            Button = "Replace",
            Topic = row.Question?.GetTopicForTeam() ?? "",
        };
        return AddDialog.Show(dialogs, request, new AddDraft(), AddDialogTab.Bank);

        async Task Apply(AddedQuestions added)
        {
            if (added.Import is { IsSet: true })
            {
                await Append(added);
                return;
            }

            await state.ReloadQuestions();
            var parts = ListNewParts(added).Select(part => part with { Points = row.Points });
            var set = FindAgain(row) is { } current ? state.Set.Replace(current, parts) : state.Set.Append(parts);
            var message = $"Replaced {SnackbarExtensions.Quote(row.Title)}. {added.Import?.Note}";
            await ChangeWithUndo(set, message, added.Import);
        }
    }

    public Task KeepApart(Question question)
    {
        var request = CreateRequest($"Never ask with “{question.Title}”", Apply) with
        {
            Button = "Keep apart",
            IsBankOnly = true,
            CanPick = other => other.Id != question.Id && state.Set.MayAsk(other),
        };
        return AddDialog.Show(dialogs, request, new AddDraft(), AddDialogTab.Bank);

        Task Apply(AddedQuestions picked) =>
            state.Change(state.Set.KeepApart([question.Id, .. picked.Questions.Select(other => other.Id)]));
    }

    public async Task MakeOurs(SetRow row)
    {
        // Ignore the second half of a double click.
        if (_isCopying || FindAgain(row) is null)
        {
            return;
        }

        _isCopying = true;
        var draft = new QuestionDraft(CopiedRuns.Copy(row.Question!));
        var (copy, problem) = await writer.Add(state.User, state.Team.Id, draft);
        if (copy is null)
        {
            snackbar.Add($"This question can't be copied. {problem}", Severity.Error);
        }
        else
        {
            await UseCopy(row.Key, copy);
        }

        _isCopying = false;
    }

    public async Task UseCopy(string original, Question copy)
    {
        await state.ReloadQuestions();
        if (state.Rows.Find(row => row.Key == original) is { } current)
        {
            state.Selection.NeedsFocus = true;
            await state.Change(state.Set.ReplaceWithCopy(current, copy.Id));
            await FollowKind(copy.Id, current.Question);
        }
    }

    /// <summary>Shows a saved question. If its kind has changed, its row's default points change with it.</summary>
    public async Task FollowEdit(string id)
    {
        var before = state.Rows.Find(row => row.Key == id)?.Question;
        await state.ReloadQuestions();
        await FollowKind(id, before);
    }

    private async Task FollowKind(string id, Question? before)
    {
        if (state.Rows.Find(row => row.Key == id) is { Question: { } after } row
            && before is not null
            && before.Kind != after.Kind
            && row.Points.Equals(RowDefaults.CreatePart(before).Points))
        {
            await state.Change(state.Set.Replace(row, row.Part with { Points = RowDefaults.CreatePart(after).Points }));
        }
    }

    public Task Move(SetRow row, int step)
    {
        var (section, index) = state.Set.FindNeighbor(row, step);
        return Move(row, section, index);
    }

    public async Task Move(SetRow row, int section, int index)
    {
        var saving = state.Change(state.Set.Move(row, section, index));
        await Focus(state.Rows.FindLast(moved => moved.Section == section && moved.Index <= index));
        await saving;
    }

    public Task Remove(SetRow row)
    {
        state.Selection.IsOpen = false;
        state.Selection.NeedsFocus = true;
        _removedBySection.TryAdd(row.Section, new RemovedPlaces());
        var places = _removedBySection[row.Section];
        var place = places.Add(row.Index);
        var others = state.Set.Sections[row.Section].Parts;
        _removedParts.Add(row.Part);
        var message = $"Removed {SnackbarExtensions.Quote(row.Title)}.";
        return ChangeWithUndo(state.Set.Replace(row), message, arrangeUndone: MoveBack);

        // The merge follows rows that were moved or added, but can't tell which of two removed neighbors came first.
        SetDefinition MoveBack(SetDefinition set)
        {
            var target = places.Restore(place);
            var parts = set.Sections.ElementAtOrDefault(row.Section)?.Parts ?? [];
            var isRearranged = !parts.Except(_removedParts).SequenceEqual(others.Except(_removedParts));
            var index = parts.IndexOf(row.Part);
            return index < 0 || isRearranged ? set : set.Move(row with { Index = index }, row.Section, target);
        }
    }

    /// <summary>Opens a question, and puts back what was removed from it.</summary>
    public async Task PutBack(string questionId, RemovedFormRow removed)
    {
        // The pane that removed it may be closed, or a newer one may have taken its place.
        await state.Panes[questionId].PutBack(removed);
        if (state.Questions.Labels.FindQuestion(questionId) is { } question)
        {
            await state.Select(selection => selection.OpenInRow(question));
        }
    }

    /// <summary>Applies an edit. Undoing it keeps what anyone has changed since.</summary>
    /// <param name="import">The import that came with the edit, which is undone with it.</param>
    /// <param name="arrangeUndone">Corrects the order of the rows after the edit is undone.</param>
    public async Task ChangeWithUndo(
        SetDefinition set,
        string message,
        AddedImport? import = null,
        Func<SetDefinition, SetDefinition>? arrangeUndone = null)
    {
        var before = state.Editing.Draft;
        var after = before with { Definition = set };
        await state.Change(after);
        if (state.Editing is { Problem: null, Refused: null })
        {
            snackbar.OfferUndo(message, Undo, import?.AddedSetUrl);
        }

        async Task Undo()
        {
            var merge = SetMerge.Compute(after, before, state.Editing.Draft);
            if (merge.HasConflict)
            {
                snackbar.Add("That can't be undone, because the same rows have changed since.", Severity.Error);
                return;
            }

            var undone = merge.Draft.Definition;
            await state.Change(merge.Draft with { Definition = arrangeUndone?.Invoke(undone) ?? undone });
            if (import is not null)
            {
                await UndoImport(import.Undo);
            }
        }
    }

    private AddRequest CreateRequest(string title, Func<AddedQuestions, Task> apply) =>
        new(title, state.Team, state.User, state.Questions.Own, apply)
        {
            SetId = state.Context.Set.Id,
            CanPick = question => !state.Set.HasFixedQuestion(question),
        };

    /// <summary>A colleague's edit may have moved or removed the row in the meantime.</summary>
    private SetRow? FindAgain(SetRow row) => state.Rows.Find(other => other.Key == row.Key);

    private List<SetPart> ListNewParts(AddedQuestions added) =>
        [.. added.Questions.Where(question => !state.Set.HasFixedQuestion(question)).Select(RowDefaults.CreatePart)];

    private async Task Append(AddedQuestions added)
    {
        // An import can update the question that's open.
        await (added.Import is null ? state.ReloadQuestions() : state.Reload());
        if (added is { Import.IsSet: true, Questions.IsEmpty: true })
        {
            snackbar.OfferUndo(added.Import.Note!, () => UndoImport(added.Import.Undo), added.Import.AddedSetUrl);
            return;
        }

        var set = UseCopies(added.Import?.Copies ?? []);
        var parts = added.Questions.Where(question => !set.HasFixedQuestion(question)).Select(RowDefaults.CreatePart)
            .ToList();
        var fitting = parts.Take(SelectionSets.MaxQuestions - state.Set.Questions).ToList();
        var message = $"Added {Numbers.Pluralize(fitting.Count, "question")}. {added.Import?.Note}";
        if (fitting.Count < parts.Count)
        {
            message += $" A set can ask up to {SelectionSets.MaxQuestions}. You can find the rest under Bank.";
        }

        await ChangeWithUndo(set.Append(fitting), message, added.Import);
        await state.Select(selection => selection.Select(state.Rows.LastOrDefault()));
    }

    private SetDefinition UseCopies(ImmutableDictionary<string, string> copies) => state.Rows
        .Where(row => row is { Part: FixedPart, Question: not null } && copies.ContainsKey(row.Key))
        .Aggregate(state.Set, (set, row) => set.ReplaceWithCopy(row, copies[row.Key]));

    private async Task UndoImport(Func<Task<string>> undo)
    {
        await state.Flush();
        snackbar.Add(await undo());
        await state.Reload();
    }

    private async Task AddDraw(DrawnPart draw)
    {
        await state.Change(state.Set.Append([draw]));
        await state.Select(selection => selection.Open(state.Rows[^1]));
    }

    private Task Focus(SetRow? row) => state.Select(selection =>
    {
        selection.Select(row);
        selection.NeedsFocus = true;
    });
}
