using System.Collections.Immutable;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets;

/// <summary>The form for reviewing and approving a question set's draft.</summary>
public sealed partial class SetReviewForm
{
    private SetReview? _review;
    private string? _problem;

    /// <summary>The team's id.</summary>
    [Parameter, EditorRequired]
    public required Guid TeamId { get; set; }

    /// <summary>The set's id.</summary>
    [Parameter, EditorRequired]
    public required Guid Set { get; set; }

    /// <summary>The current user's role in the team.</summary>
    [Parameter, EditorRequired]
    public required TeamRole Role { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [SupplyParameterFromForm(Name = "text")]
    private string? ContentHash { get; set; }

    [SupplyParameterFromForm(Name = "step")]
    private string? Step { get; set; }

    [SupplyParameterFromForm(Name = "comment")]
    private string? Comment { get; set; }

    [Inject]
    private SetReviews Reviews { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private Guid User => Context.User.GetVisitorId() ?? default;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync() => _review = await Reviews.Find(User, TeamId, Set);

    private static bool HasActivity(SetReview review) => review.IsInReview || !review.Events.IsEmpty;

    /// <summary>The steps that the viewer can take, most likely first.</summary>
    private static ImmutableArray<ItemStep> ListSteps(SetReview review) => review switch
    {
        { CanApprove: true } => [ItemStep.Published, ItemStep.SentBack, ItemStep.Commented],
        { IsInReview: true } => [ItemStep.Commented, ItemStep.SentBack],
        _ => [ItemStep.Commented],
    };

    private async Task ApplyStep()
    {
        if (FormText.ParseEnum<ItemStep>(Step) is not { } step)
        {
            _problem = TeamRefusals.DescribeForTeam(TeamOutcome.InvalidChoice);
            return;
        }

        var comment = FormText.NormalizeLines(Comment);
        var outcome = await Reviews.ApplyStep(User, TeamId, Set, ContentHash ?? "", step, comment);
        if (outcome != TeamOutcome.Succeeded)
        {
            _problem = TeamRefusals.DescribeForTeam(outcome);
            return;
        }

        Navigation.NavigateTo($"/teams/{TeamId}/sets/{Set}");
    }
}
