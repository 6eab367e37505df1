using System.Collections.Immutable;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Web.Features.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Features.Teams.Sets;

/// <summary>The draft of a question set on its way to a second person's approval.</summary>
public sealed partial class SetReviewForm
{
    private SetReview? _review;
    private string? _comment;
    private string? _problem;

    /// <summary>The team's id.</summary>
    [Parameter, EditorRequired]
    public required Guid TeamId { get; set; }

    /// <summary>The set's id.</summary>
    [Parameter, EditorRequired]
    public required Guid Set { get; set; }

    /// <summary>What the reader may do.</summary>
    [Parameter, EditorRequired]
    public required TeamRole Role { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [Inject]
    private SetReviews Reviews { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private Guid User => Context.User.VisitorId() ?? default;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync() => _review = await Reviews.Find(User, TeamId, Set);

    /// <summary>The steps that the reader can take, the most likely one first.</summary>
    private static ImmutableArray<ItemStep> Steps(SetReview review) => review switch
    {
        { CanApprove: true } => [ItemStep.Published, ItemStep.SentBack, ItemStep.Commented],
        { IsInReview: true } => [ItemStep.Commented, ItemStep.SentBack],
        _ => [ItemStep.Commented],
    };

    private async Task Take()
    {
        var form = await Context.Request.ReadFormAsync();
        _comment = form["comment"].ToString().ReplaceLineEndings("\n").Trim();
        var isDone = Enum.TryParse<ItemStep>(form["step"], out var step)
            && await Reviews.Take(User, TeamId, Set, form["text"].ToString(), step, _comment);
        if (isDone)
        {
            Navigation.NavigateTo($"/teams/{TeamId}/sets/{Set}");
        }

        _problem = _comment.Length == 0 && step == ItemStep.Commented
            ? "Write a comment first."
            : "Someone else changed this set in the meantime, or it has a problem. Read it again, then decide.";
    }
}
