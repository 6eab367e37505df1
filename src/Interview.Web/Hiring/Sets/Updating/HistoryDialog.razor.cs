using Interview.Data.Hiring;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>A set's changes, reviews, and comments.</summary>
public sealed partial class HistoryDialog
{
    private SetReview? _review;
    private string _comment = "";
    private string? _error;

    [Parameter, EditorRequired] public required SetContext Context { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;

    [Inject] private SetReviews Reviews { get; set; } = null!;

    private bool CanComment => _review is not null && Context.Team.Role.Allows(TeamRight.Review);

    internal static Task Show(IDialogService dialogs, SetContext context)
    {
        var parameters = new DialogParameters { [nameof(Context)] = context };
        var options = new DialogOptions { MaxWidth = MaxWidth.Small, FullWidth = true };
        return dialogs.ShowAsync<HistoryDialog>("History and comments", parameters, options);
    }

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => Load();

    private async Task Load() => _review = await Reviews.Find(Context.User, Context.Team.Id, Context.Set.Id);

    private async Task Apply(ReviewStep step)
    {
        var comment = FormText.NormalizeLines(_comment);
        var result = await Reviews.ApplyStep(
            Context.User, Context.Team.Id, Context.Set.Id, _review!.ContentHash, step, comment);
        await Load();
        if (result is Refusal refusal)
        {
            _error = refusal.Message;
            return;
        }

        _error = null;
        _comment = "";
        if (step == ReviewStep.SentBack)
        {
            await Context.Reload();
            Dialog.Close();
        }
    }
}
