using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>A question's history, where members comment on it, send it back, or retire it.</summary>
public sealed partial class ItemHistoryDialog(TeamItems items)
{
    private string? _reviewedSource;
    private string? _problem;
    private string _comment = "";

    [Parameter, EditorRequired] public required Team Team { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    [Parameter, EditorRequired] public required TeamItem Item { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;

    /// <summary>Opens the dialog, and waits until it's closed.</summary>
    internal static async Task Show(IDialogService dialogs, Team team, Guid user, TeamItem item)
    {
        var parameters = new DialogParameters { [nameof(Team)] = team, [nameof(User)] = user, [nameof(Item)] = item };
        var options = new DialogOptions { MaxWidth = MaxWidth.Small, FullWidth = true };
        var dialog = await dialogs.ShowAsync<ItemHistoryDialog>(item.Question.Title, parameters, options);
        await dialog.Result;
    }

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var earlierRequest = Item.Events.LastOrDefault(itemEvent =>
            itemEvent.Step == ItemStep.SentToReview && itemEvent.ContentHash != Item.Question.ContentHash);
        if (earlierRequest is not null)
        {
            _reviewedSource = await items.FindSource(User, Team.Id, Item.Question.Id, earlierRequest.ContentHash);
        }
    }

    private async Task Apply(ItemStep step)
    {
        var outcome = await items.ApplyStep(User, Team.Id, Item.Question.Id, Item.Question.ContentHash, step, _comment);
        if (outcome == TeamOutcome.Succeeded)
        {
            Dialog.Close();
            return;
        }

        _problem = TeamRefusals.DescribeForTeam(outcome);
    }
}
