using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Web.Hiring.Reports;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>Shows a set's pending edits and whom they affect, and applies, submits, or approves them.</summary>
public sealed partial class UpdateDialog
{
    private ImmutableArray<EarlierTextChoice> _choices = [];
    private SetUpdatePreview? _preview;
    private string _basis = "";
    private SetReview? _review;
    private bool _isSaving;
    private string? _error;

    [Parameter, EditorRequired] public required SetContext Context { get; set; }

    /// <summary>The invitation page that the member is on their way to, if any.</summary>
    [Parameter] public string? NextUrl { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;

    [Inject] private SetUpdates Updates { get; set; } = null!;
    [Inject] private SetDiscards Discards { get; set; } = null!;
    [Inject] private SetReviews Reviews { get; set; } = null!;
    [Inject] private ISnackbar Snackbar { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private Guid TeamId => Context.Team.Id;

    private Guid SetId => Context.Set.Id;

    private PendingUpdate Pending => _preview!.Pending;

    private SetUpdateRequest Request => new(_basis) { Choices = _choices };

    private bool IsApproving => _review is { CanApprove: true } && Pending.Requested is not null;

    /// <summary>Sets share the pools of their draws, so an edit to a drawn question can't move to another.</summary>
    private bool CanSaveAsNewSet => _preview!.Effect == EditEffect.Separate
        && !IsApproving
        && !Pending.Edits.Any(edit => edit is { Part: DrawnPart, QuestionId: not null });

    private (string Label, Func<Task<Refusal?>> Command) MainAction => (IsApproving, Context.Team.ReviewsSets) switch
    {
        (true, _) => ("Approve and update", Approve),
        (_, true) => ("Ask for approval", AskForApproval),
        _ => (UpdateText.GetAction(_preview!), Apply),
    };

    internal static Task Show(IDialogService dialogs, SetContext context, string? nextUrl = null)
    {
        var parameters = new DialogParameters { [nameof(Context)] = context, [nameof(NextUrl)] = nextUrl };
        var options = new DialogOptions { MaxWidth = MaxWidth.Small, FullWidth = true, CloseButton = true };
        return dialogs.ShowAsync<UpdateDialog>("Update the test", parameters, options);
    }

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => Load();

    private async Task Load()
    {
        _review = Context.Team.ReviewsSets ? await Reviews.Find(Context.User, TeamId, SetId) : null;
        var pending = await Updates.FindPending(Context.User, TeamId, SetId);

        // Choices about other texts don't carry over.
        _choices = pending?.Requested?.Choices ?? (pending?.Basis == _basis ? _choices : []);
        _basis = pending?.Basis ?? "";
        await LoadPreview();
    }

    private async Task LoadPreview()
    {
        var request = Request;
        var preview = await Updates.Preview(Context.User, TeamId, SetId, request);
        if (request != Request)
        {
            return;
        }

        if (preview is not null && preview.Pending.Basis != _basis)
        {
            await Load();
            return;
        }

        _preview = preview;
        _choices = [.. preview?.EarlierTexts.Select(text => text.Choice) ?? []];
    }

    private Task Choose(EarlierTextChoice choice)
    {
        _choices = EarlierTextForm.Replace(_choices, choice);
        return LoadPreview();
    }

    private async Task Run(Func<Task<Refusal?>> command)
    {
        if (_isSaving)
        {
            return;
        }

        _isSaving = true;
        var refusal = await command();
        if (refusal is null)
        {
            return;
        }

        _error = refusal is TeamRefusal.EditConflict
            ? "The set or its test has just changed, so nothing was updated. Check this again."
            : refusal.Message;
        await Load();
        _isSaving = false;
    }

    private async Task<Refusal?> Apply()
    {
        var result = await Updates.Apply(Context.User, TeamId, SetId, Request);
        var message = result is AppliedUpdate { IsSeparate: true }
            ? "Updated, with a separate ranking. Their links still work."
            : "Updated. Their links still work.";
        return await Report(result, message, applied => Updates.Undo(Context.User, TeamId, applied));
    }

    private async Task<Refusal?> AskForApproval() => await Report(
        await Updates.RequestApproval(Context.User, TeamId, SetId, Request),
        "The test will be updated once a second person approves.");

    private async Task<Refusal?> Approve() => await Report(
        await Reviews.ApplyStep(
            Context.User, TeamId, SetId, _review!.ContentHash, ReviewStep.Published, comment: ""),
        "Approved and updated.");

    private async Task<Refusal?> SaveAsNewSet()
    {
        var created = await Discards.SaveAsNewSet(Context.User, TeamId, SetId, Pending.Basis);
        if (created is Guid id)
        {
            Navigation.NavigateTo($"{Context.TeamUrl}/sets/{id}", forceLoad: true);
        }

        return created.Refusal;
    }

    private async Task<Refusal?> Report<T>(Result<T> result, string message, Func<T, Task<Result<Done>>>? undo = null)
        where T : notnull
    {
        if (result is not Refusal)
        {
            await Snackbar.Report(Context, result, message, undo);
            Finish();
        }

        return result.Refusal;
    }

    private void Finish()
    {
        Dialog.Close();
        if (NextUrl is not null)
        {
            Navigation.NavigateTo(NextUrl, forceLoad: true);
        }
    }
}
