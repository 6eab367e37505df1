using System.Collections.Immutable;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>The page for viewing, editing, reviewing, and publishing a team's question.</summary>
public sealed partial class ItemPage
{
    private TeamItem? _item;
    private string? _reviewedSource;
    private string? _problem;

    /// <summary>The question's name in URLs; null for a new one.</summary>
    [Parameter]
    public string? Slug { get; set; }

    [SupplyParameterFromForm(Name = "text")]
    private string? ContentHash { get; set; }

    [SupplyParameterFromForm(Name = "step")]
    private string? Step { get; set; }

    [SupplyParameterFromForm(Name = "comment")]
    private string? Comment { get; set; }

    [Inject]
    private TeamItems Items { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string? Email => Team?.Members.FirstOrDefault(member => member.Id == User)?.Email;

    private bool IsEditing =>
        Slug is null || $"{Context.Request.Path}".TrimEnd('/').EndsWith("/edit", StringComparison.OrdinalIgnoreCase);

    private bool IsItemMissing => Slug is not null && _item is null;

    private bool ShowsEditor => IsEditing && Role.Allows(TeamRight.Curate) && !IsItemMissing;

    private TeamItem? ViewedItem => IsEditing ? null : _item;

    /// <inheritdoc/>
    protected override async Task LoadData()
    {
        if (Slug is null)
        {
            return;
        }

        var item = await Items.Find(User, Id, ItemIds.ToId(Slug));
        if (item is null)
        {
            return;
        }

        _item = item;
        var earlierReviewRequest = item.Events.LastOrDefault(itemEvent =>
            itemEvent.Step == ItemStep.SentToReview && itemEvent.ContentHash != item.Question.ContentHash);
        _reviewedSource = earlierReviewRequest is null
            ? null
            : await Items.FindSource(User, Id, item.Question.Id, earlierReviewRequest.ContentHash);
    }

    private static bool LeadsToPublishing(ItemStep step) => step is ItemStep.SentToReview or ItemStep.Published;

    private bool CanInviteReviewer(TeamItem item, Organization team) =>
        item.State == ItemState.InReview && team.ReviewsQuestions && Role.Allows(TeamRight.Manage);

    private ImmutableArray<ItemStep> ListSteps(TeamItem item) => Team is { ReviewsQuestions: true }
        ? ItemButtons.ListSteps(item, Role, Email)
        : ItemButtons.ListStepsWithoutApproval(item, Role);

    private string GetButtonLabel(ItemStep step) =>
        step == ItemStep.Published && Team is { ReviewsQuestions: false } ? "Publish" : ItemLabels.GetButtonLabel(step);

    private async Task ApplyStep()
    {
        if (FormText.ParseEnum<ItemStep>(Step) is not { } step)
        {
            _problem = TeamRefusals.DescribeForTeam(TeamOutcome.InvalidChoice);
            return;
        }

        var comment = FormText.NormalizeLines(Comment);
        var outcome = await Items.ApplyStep(User, Id, _item!.Question.Id, ContentHash ?? "", step, comment);
        if (outcome != TeamOutcome.Succeeded)
        {
            _problem = TeamRefusals.DescribeForTeam(outcome);
            return;
        }

        Navigation.NavigateTo($"{TeamUrl}/items/{Slug}");
    }
}
